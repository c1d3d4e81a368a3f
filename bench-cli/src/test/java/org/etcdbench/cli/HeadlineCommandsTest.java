package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.Summary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The commands, the library and the README give one answer for a real result of quick. */
class HeadlineCommandsTest {
  private static final Path QUICK = Repo.root().resolve("results/reference/20270105T195726Z-quick");

  private static JsonNode json(int code, String... args) throws IOException {
    return new JsonMapper().readTree(CliRun.runBare(args).endsWith(code).out());
  }

  @Test
  void theLibraryReturnsTheEstimateThatReportAndComparePrint() throws IOException {
    List<HeadlineChange> library = EtcdBench.load(QUICK).headline();
    JsonNode report = json(ExitCode.OK, "report", QUICK.toString(), "--json").get("headline");

    assertThat(json(ExitCode.OK, "compare", QUICK.toString(), "-o", "json").get("headline"))
        .isEqualTo(report);
    assertThat(library)
        .allMatch(change -> change.basis() == HeadlineChange.Basis.ESTIMATED)
        .extracting(HeadlineChange::decision)
        .containsExactly(
            Change.Kind.WORSE, Change.Kind.UNCLEAR, Change.Kind.UNCLEAR, Change.Kind.BETTER);
    assertThat(library.get(0).ratio()).isCloseTo(0.84, within(0.005));
    assertThat(report.valueStream().toList())
        .zipSatisfy(
            library,
            (json, change) -> {
              assertThat(json.get("id").asText()).isEqualTo(change.scenario().id());
              assertThat(json.get("ratio").asDouble()).isEqualTo(change.ratio());
              assertThat(json.get("low").asDouble())
                  .isEqualTo(change.interval().orElseThrow().low());
              assertThat(json.get("decision").asText())
                  .isEqualTo(change.decision().name().toLowerCase(Locale.ROOT));
            });
  }

  @Test
  void theJsonOfReportHasTheVerdictsBehindItsExitCode() throws IOException {
    JsonNode targets =
        json(ExitCode.REGRESSION, "report", QUICK.toString(), "--json", "--slo", "put.mean<20ms")
            .get("targets");

    assertThat(targets.at("/0/verdict").asText()).isEqualTo("missed");
    assertThat(targets.at("/0/outcomes").valueStream())
        .extracting(one -> one.get("value").asText(), one -> one.get("verdict").asText())
        .containsExactly(tuple("3", "met"), tuple("7", "missed"));
    assertThat(targets.at("/0/outcomes/1/worst").asDouble()).isCloseTo(34.01, within(0.01));
  }

  @Test
  void runPrintsTheHeadlineAndTargetsOfItsResult(@TempDir Path directory) throws IOException {
    String options =
        "run quick --driver loopback --runs 1 --json --slo put.errors<1% -p operation=put"
            + " -p load=1/1 -p generator-warmup=0s -p warmup.requests=1000"
            + " -p measurement.requests=2000 --out";
    JsonNode run =
        json(
            ExitCode.OK,
            Stream.concat(Stream.of(options.split(" ", -1)), Stream.of(directory.toString()))
                .toArray(String[]::new));

    JsonNode report = json(ExitCode.OK, "report", run.get("directory").asText(), "-o", "json");

    assertThat(run.get("headline")).isNotEmpty().isEqualTo(report.get("headline"));
    assertThat(run.get("targets")).hasSize(1).isEqualTo(report.get("targets"));
  }

  @Test
  void throughputAndMeanLatencyOfEachTestGetOneVerdict() throws IOException {
    List<Figures> larger =
        Summary.of(ResultStore.load(QUICK)).tests().stream()
            .flatMap(test -> test.of("7").stream())
            .toList();

    assertThat(larger)
        .hasSize(7)
        .allSatisfy(
            figures -> {
              assertThat(figures.latency().kind()).isEqualTo(figures.throughput().kind());
              assertThat(figures.latency().high() * figures.throughput().low())
                  .isCloseTo(1, within(1e-9));
            });
  }

  @Test
  void theReadmeShowsTheAnswerAndItsTable() {
    String printed = CliRun.runBare("report", QUICK.toString()).endsWith(ExitCode.OK).out();

    assertThat(DocLines.text(Repo.root().resolve("README.md")))
        .contains(printed.substring(0, printed.indexOf("\nThe full report ")));
  }

  @Test
  void everyCommandWithAnOutputFormatAcceptsBothSpellingsOfJson() {
    assertThat(commands(DocsTest.commandLine()))
        .filteredOn(spec -> spec.findOption("-o") != null || spec.findOption("--json") != null)
        .isNotEmpty()
        .allSatisfy(
            spec ->
                assertThat(spec.optionsMap())
                    .as(spec.qualifiedName())
                    .containsKeys("-o", "--json"));
  }

  private static Stream<CommandSpec> commands(CommandLine command) {
    return Stream.concat(
        Stream.of(command.getCommandSpec()),
        command.getSubcommands().values().stream().flatMap(HeadlineCommandsTest::commands));
  }
}
