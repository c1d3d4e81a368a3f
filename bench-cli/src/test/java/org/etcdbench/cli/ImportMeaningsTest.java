package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.scenario.Operation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code import} shows its reading of a table, and how {@code --as} corrects it. */
class ImportMeaningsTest {
  private static final String PROGRAM = "./etcd-bench ";

  @TempDir Path directory;

  private CliRun imports(String table, String... args) throws IOException {
    Path file = Files.writeString(directory.resolve("my table.txt"), table);
    return CliRun.runBare(
        Stream.concat(
                Stream.of(
                    "import", file.toString(), "--out", results().toString(), "-p", "members=3"),
                Stream.of(args))
            .toArray(String[]::new));
  }

  private Path results() {
    return directory.resolve("results");
  }

  private List<ScenarioResult> saved() throws IOException {
    List<Path> all = Repo.list(results());
    return ResultStore.load(all.get(all.size() - 1)).scenarios();
  }

  /** Replaces the placeholders in order, and runs the arguments as a shell splits them. */
  private CliRun completes(CliRun run, String... meanings)
      throws IOException, InterruptedException {
    String command =
        run.err().lines().filter(line -> line.contains(PROGRAM)).findFirst().orElseThrow();
    for (String meaning : meanings) {
      command = command.replaceFirst("=(?:ROLE|VALUE)", "=" + meaning);
    }
    String arguments = command.substring(command.indexOf(PROGRAM) + PROGRAM.length());
    Path script = Files.writeString(directory.resolve("split.sh"), "printf '%s\\n' " + arguments);
    Process shell = new ProcessBuilder("sh", script.toString()).redirectErrorStream(true).start();
    String words = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(words).isZero();
    return CliRun.runBare(words.lines().toArray(String[]::new));
  }

  @ParameterizedTest
  @EnabledOnOs(OS.LINUX)
  @ValueSource(strings = {"吞吐能力", "it's $HOME `id` *", "n=2, hot", "--total", "@work", "a\033cb"})
  void theCommandOfARefusalWorksOnceCompleted(String heading) throws Exception {
    String table = "| op | " + heading + " |\n|--|--|\n| Schreiben | 900 |\n| Lesen | 7000 |\n";

    CliRun first = imports(table).endsWith(ExitCode.USAGE);
    CliRun second = completes(first, "qps").endsWith(ExitCode.USAGE);
    CliRun third = completes(second, "put", "range").endsWith(ExitCode.OK);

    assertThat(third.err()).doesNotContain("--as");
    assertThat(saved())
        .extracting(row -> row.scenario().operation(), ScenarioResult::okPerSec)
        .containsExactly(tuple(Operation.PUT, 900.0), tuple(Operation.RANGE, 7000.0));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theCommandOfAWarningWorksOnceCompletedAndKeepsTheOutputFormat() throws Exception {
    CliRun warned = imports("op,Streams,qps\nput,4,900\n", "--json").endsWith(ExitCode.OK);

    assertThat(completes(warned, "clients").endsWith(ExitCode.OK).out()).startsWith("{");
    assertThat(saved().get(0).clients()).hasValue(4);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theCommandReplacesAMeaningThatDidNotSuffice() throws Exception {
    CliRun refused =
        imports("op,Zeit\nput,2\n", "--as", "zeit=latency_p99").endsWith(ExitCode.USAGE);

    completes(refused, "latency_p99_ms").endsWith(ExitCode.OK);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Streams", "Streams=ROLE", "Stream=clients", "Streams=leader"})
  void writesNothingWithAMeaningThatItCannotUse(String meaning) throws IOException {
    CliRun run = imports("op,Streams,qps\nput,4,900\n", "--as", meaning).endsWith(ExitCode.USAGE);

    assertThat(run.err()).startsWith("--as");
    assertThat(results()).doesNotExist();
  }

  @Test
  void theReadingOfManyTablesIsShortUnlessAskedFor() throws IOException {
    String tables =
        IntStream.range(0, 40)
            .mapToObj(
                i ->
                    "| clients | Write QPS | p"
                        + (50 + i / 2)
                        + " (ms) |\n|--|--|--|\n| "
                        + (i + 1)
                        + " | 9 | 2 |\n")
            .collect(Collectors.joining("\n"));

    CliRun run = imports(tables).endsWith(ExitCode.OK);

    assertThat(run.out()).doesNotContain("write_qps");
    assertThat(run.err().lines())
        .hasSizeLessThan(10)
        .filteredOn(line -> line.contains("write_qps"))
        .hasSize(3);
    assertThat(imports(tables, "--full").err().lines())
        .filteredOn(line -> line.contains("write_qps"))
        .hasSize(20);
  }

  @Test
  void theReadingOfOurOwnTableFitsTheTerminalAndAsksForNothing() throws IOException {
    Path reference = Repo.root().resolve("results/reference/20270105T195943Z-cluster-size");
    String own = CliRun.runBare("report", reference.toString(), "--format", "csv").out();

    CliRun run = imports(own).endsWith(ExitCode.OK);

    assertThat(run.err()).doesNotContain("--as");
    assertThat(run.err().lines().filter(line -> line.startsWith("#  ")))
        .hasSizeBetween(2, 8)
        .allMatch(line -> line.length() <= 80);
  }
}
