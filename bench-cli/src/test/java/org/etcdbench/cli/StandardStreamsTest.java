package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.StandardStreams;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.JavaProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests output sanitizing and write failures. */
class StandardStreamsTest {
  private static final Path FULL = Path.of("/dev/full");

  @TempDir private static Path results;
  private static String result;

  @BeforeAll
  static void saveAResult() throws IOException {
    result = KeptResults.keep(results, "2026-01-01T02:00:00Z", ResultSamples.twoSizes()).toString();
  }

  private static int run(OutputStream out, OutputStream err, String... args) {
    StandardStreams streams = new StandardStreams(out, err, args);
    Surroundings surroundings = new Surroundings(Map.of(), Repo.root(), Time.SYSTEM);
    return streams.end(new Cli(surroundings, streams).run(args));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--help",
        "--version",
        "run --help",
        "run quick --dry-run",
        "report RESULT",
        "report RESULT --format html",
        "compare RESULT",
        "trend FOLDER",
        "cluster status --endpoints http://127.0.0.1:1",
        "preflight --help"
      })
  void saysThatItsAnswerWasLost(String command) throws IOException {
    assumeTrue(Files.exists(FULL), "no /dev/full here");
    String[] args =
        Stream.of(command.split(" "))
            .map(word -> word.replace("RESULT", result).replace("FOLDER", results.toString()))
            .toArray(String[]::new);
    ByteArrayOutputStream err = new ByteArrayOutputStream();

    try (OutputStream full = new FileOutputStream(FULL.toFile())) {
      assertThat(run(full, err, args)).isNotEqualTo(ExitCode.OK);
    }
    assertThat(err.toString(StandardCharsets.UTF_8))
        .endsWith("cannot write to stdout: No space left on device" + System.lineSeparator());
  }

  @Test
  void failsWhereItsWarningsAreLost() throws IOException {
    assumeTrue(Files.exists(FULL), "no /dev/full here");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (OutputStream full = new FileOutputStream(FULL.toFile())) {
      StandardStreams streams = new StandardStreams(out, full);
      streams.err().println("a warning");
      assertThat(streams.end(ExitCode.OK)).isEqualTo(ExitCode.FAILED);
      assertThat(streams.end(ExitCode.REGRESSION)).isEqualTo(ExitCode.REGRESSION);
    }
  }

  @Test
  void ignoresAClosedPipe(@TempDir Path directory) throws Exception {
    Path err = directory.resolve("err");
    // the pipe's reader exits before anything is written
    String script = "{ \"$@\"; echo $? >\"$0\"; } | true";
    List<String> command = new ArrayList<>();
    command.addAll(List.of("sh", "-c", script, directory.resolve("code").toString()));
    command.addAll(JavaProcess.command(Main.class, "run", "--help"));
    Process process = new ProcessBuilder(command).redirectError(err.toFile()).start();

    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(directory.resolve("code")).hasContent("0\n");
    assertThat(err).isEmptyFile();
  }

  @Test
  void replacesTerminalControlCharacters() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    StandardStreams streams = new StandardStreams(out, err);

    streams.out().println("member \u001b[31mred\u0007\u009b2J\tübrig \u202Eabc 😀");
    streams.errStream().println("a library says \u001b]0;title\u0007");
    streams.err().print("half a line\r");
    streams.end(ExitCode.OK);

    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo("member ?[31mred??2J\tübrig ?abc 😀" + System.lineSeparator());
    assertThat(err.toString(StandardCharsets.UTF_8))
        .isEqualTo("a library says ?]0;title?" + System.lineSeparator() + "half a line?");
  }

  @Test
  void leavesFilesThatArePrintedAsTheyAre(@TempDir Path directory) throws IOException {

    for (String format : List.of("csv", "junit", "jmh", "md", "json")) {
      CliRun printed = CliRun.run("report", result, "--format", format).endsWith(ExitCode.OK);
      CliRun.run(
              "report", result, "--format", format, "--out", directory.resolve(format).toString())
          .endsWith(ExitCode.OK);

      assertThat(Repo.list(directory.resolve(format)))
          .singleElement()
          .satisfies(file -> assertThat(Files.readString(file)).isEqualTo(printed.out()));
    }
  }
}
