package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The fixtures are real output of {@code benchmark} against etcd 3.4.23, except {@code
 * txn-mixed.txt} and {@code perfdash.json}, which follow the source of later versions.
 */
class BenchmarkImportTest {

  /** Where the summary of the first file begins. */
  private static final int START = 9;

  @Test
  void readsASummaryAndTheCallBeforeIt() throws Exception {
    ImportedFile file = Fixtures.fixture("put-1-1.txt", "members=1");
    ScenarioResult row = file.rows().get(0);
    ImportedFigures figures = Fixtures.figures(row);

    assertThat(file.format()).isEqualTo(ImportFormat.BENCHMARK);
    assertThat(file.rows()).hasSize(1);
    assertThat(row.scenario().operation()).isEqualTo(Operation.PUT);
    assertThat(row.key(ScenarioKey.TARGET)).contains("leader");
    assertThat(row.key(ScenarioKey.CLIENTS)).contains("1");
    assertThat(row.key(ScenarioKey.VALUE_SIZE)).contains("256");
    assertThat(row.importedRow().orElseThrow().unknown()).isEmpty();
    assertThat(figures.okPerSec()).isEqualTo(835.0859);
    assertThat(figures.requests()).isEqualTo(2000);
    assertThat(figures.errors()).isZero();
    assertThat(figures.minNs()).isEqualTo(0.4e6, within(1.0));
    assertThat(figures.quantilesNs())
        .containsOnlyKeys(100, 250, 500, 750, 900, 950, 990, 999)
        .containsEntry(999, 0.0154 * 1e9);
    assertThat(figures.roundingPct()).isCloseTo(4.17, within(0.01));
    assertThat(row.verdict().label()).isEqualTo("VALID");
  }

  @Test
  void readsFullPrecisionAndSkipsTheSamples() throws Exception {
    ScenarioResult row =
        Fixtures.fixture("range-precise-sample.txt", "members=1", "conns=1", "clients=1")
            .rows()
            .get(0);

    assertThat(row.key(ScenarioKey.CONSISTENCY)).contains("serializable");
    assertThat(row.littlesLawPct()).isCloseTo(-0.56, within(0.01));
    assertThat(Fixtures.figures(row).roundingPct()).isLessThan(1e-6);
    assertThat(row.verdict().valid()).isTrue();
  }

  @Test
  void leavesUnspecifiedKeysUnknown() throws Exception {
    ScenarioResult row = Fixtures.fixture("range-linearizable.txt", "members=3").rows().get(0);

    assertThat(row.key(ScenarioKey.CONSISTENCY)).contains("linearizable");
    assertThat(row.importedRow().orElseThrow().unknown())
        .containsExactly(
            ScenarioKey.TARGET,
            ScenarioKey.KEY_SIZE,
            ScenarioKey.VALUE_SIZE,
            ScenarioKey.KEY_SPACE,
            ScenarioKey.CONNS,
            ScenarioKey.CLIENTS);
    assertThat(row.littlesLawPct()).isNaN();
    assertThat(row.verdict().valid()).isTrue();
  }

  @Test
  void hasNoPercentilesThatAShortRunDoesNotPrint() throws Exception {
    ScenarioResult row = Fixtures.fixture("range-short.txt", "members=1").rows().get(0);

    assertThat(Fixtures.figures(row).requests()).isEqualTo(20);
    assertThat(Fixtures.figures(row).quantilesNs()).containsOnlyKeys(100, 250, 500, 750, 900, 950);
  }

  @Test
  void countsTheRequestsThatFailed() throws Exception {
    ScenarioResult some =
        Fixtures.fixture("put-errors.txt", "members=1", "operation=put", "clients=10")
            .rows()
            .get(0);
    ScenarioResult all =
        Fixtures.fixture("put-all-errors.txt", "members=1", "operation=put").rows().get(0);

    assertThat(Fixtures.figures(some).errors()).isEqualTo(18_142);
    assertThat(Fixtures.figures(some).requests()).isEqualTo(20_000);
    assertThat(Fixtures.codes(some))
        .containsExactly(Finding.Code.ERRORS, Finding.Code.CLIENTS_IDLE);
    assertThat(Fixtures.figures(all).errors()).isEqualTo(100);
    assertThat(Fixtures.figures(all).okPerSec()).isNull();
    assertThat(all.verdict().label()).isEqualTo("ERRORS");
  }

  @Test
  void readsBothPartsOfAMixedLoad() throws Exception {
    ImportedFile file = Fixtures.fixture("txn-mixed.txt", "members=3");

    assertThat(file.rows())
        .extracting(row -> row.scenario().operation().label())
        .containsExactly("list", "put");
    assertThat(file.rows())
        .extracting(row -> row.key(ScenarioKey.CONSISTENCY).orElse(""))
        .containsExactly("linearizable", "");
    assertThat(file.rows()).allMatch(row -> row.scenario().partOfMix());
  }

  @Test
  void readsSeveralOutputsInOneFile() throws Exception {
    String both = Fixtures.text("put-1-1.txt") + Fixtures.text("range-short.txt");

    assertThat(Fixtures.read("both.txt", both, "members=1").rows())
        .extracting(row -> Fixtures.figures(row).requests())
        .containsExactly(2000L, 20L);
    assertThat(
            Fixtures.read("both.txt", both, "members=1", "operation=range")
                .rows()
                .get(1)
                .key(ScenarioKey.CLIENTS))
        .as("the call before it was another")
        .isEmpty();
  }

  @Test
  void rejectsDuplicateOutputs() {
    String text = Fixtures.text("put-1-1.txt");
    int line = text.split("\n", -1).length - 1;

    assertThatThrownBy(() -> Fixtures.read("both.txt", text + text, "members=1"))
        .isInstanceOf(ImportException.class)
        .hasMessageMatching(
            "both.txt, line "
                + (line + START)
                + ": has the same parameters as both.txt, line "
                + START
                + ": members 1, operation put, target leader, key_size 8, .*");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "etcd benchmark put with 100 clients",
        "The benchmark put 100 keys - and more",
        "we ran benchmark range over all members",
      })
  void doesNotMistakeProseForACommand(String line) {
    assertThat(BenchmarkCall.on(line)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "$ benchmark put",
        "./bin/tools/benchmark put | tee log",
        "benchmark --conns=1 put",
        "benchmark range foo --total=100",
      })
  void recognizesACommand(String line) {
    assertThat(BenchmarkCall.on(line)).isPresent();
  }

  @Test
  void doesNotTakeThrottledClientsForBusyOnes() throws Exception {
    String throttled =
        Fixtures.text("put-1-1.txt").replace("--total=2000", "--total=2000 --rate=900");
    ImportedFile file = Fixtures.read("put.txt", throttled, "members=1");

    assertThat(file.rows().get(0).clients()).isEmpty();
    assertThat(file.rows().get(0).key(ScenarioKey.RATE)).contains("900");
  }

  @Test
  void refusesOutputThatIsCutBeforeItsThroughput() {
    String text = Fixtures.text("put-1-1.txt");
    int start = text.indexOf("Summary:") + "Summary:".length() + 1;

    for (int at = start; at < text.indexOf("835.0859") + "835.0859".length(); at++) {
      String part = text.substring(0, at);
      assertThatThrownBy(() -> Fixtures.read("put.txt", part, "members=1"))
          .as(part)
          .isInstanceOf(ImportException.class)
          .hasMessageMatching("(?s)put.txt, line \\d+: .*(truncated).*");
    }
  }

  @Test
  void readsOnlyCompleteFiguresAndWarnsIfOutputIsCutLater() throws ImportException {
    String text = Fixtures.text("put-1-1.txt");
    ImportedFigures whole = Fixtures.figures(Fixtures.read("p", text, "members=1").rows().get(0));

    for (int at = text.indexOf("Response time"); at < text.indexOf("  99% in"); at += 3) {
      String part = text.substring(0, at);
      ImportedFile file = Fixtures.read("p", part, "members=1");
      ImportedFigures figures = Fixtures.figures(file.rows().get(0));

      assertThat(figures.okPerSec()).as(part).isEqualTo(whole.okPerSec());
      assertThat(whole.quantilesNs().entrySet())
          .as(part)
          .containsAll(figures.quantilesNs().entrySet());
      assertThat(figures.requests()).as(part).isIn(null, whole.requests());
      assertThat(figures.errors()).as(part).isNull();
      assertThat(file.warnings()).as(part).hasSize(1);
    }
  }

  @Test
  void readsASummaryWithoutItsHistogramAndSaysWhatIsNotKnown() throws Exception {
    String text = Fixtures.text("put-1-1.txt");
    ImportedFile file =
        Fixtures.read("p", text.substring(0, text.indexOf("Response time")), "members=1");

    assertThat(Fixtures.figures(file.rows().get(0)).okPerSec()).isEqualTo(835.0859);
    assertThat(Fixtures.figures(file.rows().get(0)).requests()).isNull();
    assertThat(file.warnings()).singleElement().asString().contains("has no histogram");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PS C:\\etcd> .\\benchmark.exe --conns=10 --clients=100 put --total=2000",
        "[root@etcd-1 ~]# benchmark --conns=10 --clients=100 put --total=2000",
        "$ docker run --rm my/tools --conns 10 --clients 100 put --total 2000",
        "$ kubectl exec -it b -- /usr/local/bin/bm --conns=10 --clients=100 put --total=2000 | tee out.txt",
        "$ benchmark —conns=10 —clients=100 put —total=2000",
        "$ benchmark --conns=10 \\\n> --clients=100 \\\n> put --total=2000",
      })
  void findsTheCommandAsShellsAndEditorsShowIt(String command) throws Exception {
    String text = Fixtures.text("put-1-1.txt");
    String output = text.substring(text.indexOf("Summary:"));

    ScenarioResult row = Fixtures.read("p", command + "\n" + output, "members=1").rows().get(0);

    assertThat(row.key(ScenarioKey.OPERATION)).hasValue("put");
    assertThat(row.scenario().load().label()).isEqualTo("10/100");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-11-27T23:52:34.123Z ",
        "[pod/bench-x7k2p/bench] ",
        "bench-1  | ",
        "> ",
        "Nov 27 23:52:34 host bench[7]: ",
        "  12: ",
      })
  void takesAwayWhatLogsPutBeforeEachLine(String prefix) throws Exception {
    String text = Fixtures.text("put-1-1.txt");
    String logged = prefix + text.replace("\n", "\n" + prefix);
    String table = "|members|op|qps|\n|---|---|---|\n|3|put|5|";

    assertThat(Fixtures.read("p", logged, "members=1").rows().get(0).scenario())
        .isEqualTo(Fixtures.read("p", text, "members=1").rows().get(0).scenario());
    assertThat(Fixtures.read("t", prefix + table.replace("\n", "\n" + prefix)).rows()).hasSize(1);
  }

  @Test
  void refusesAFileThatHasOnlyAnUnsupportedSubcommand() {
    assertThatThrownBy(() -> Fixtures.fixture("stm.txt", "members=1"))
        .hasMessageContainingAll("benchmark stm", "txn-mixed", "watch-latency");
  }

  @Test
  void readsPerfdash() throws Exception {
    ScenarioResult row = Fixtures.fixture("perfdash.json", "members=3").rows().get(0);

    assertThat(row.scenario().operation()).isEqualTo(Operation.PUT);
    assertThat(Fixtures.figures(row).quantilesNs())
        .isEqualTo(Map.of(500, 13.2716e6, 900, 50.4211e6, 990, 107.6135e6));
    assertThat(Fixtures.figures(row).okPerSec()).isNull();
    assertThat(row.verdict().valid()).isTrue();
  }

  @Test
  void theHundredthPercentileIsTheGreatest() throws Exception {
    String json = Fixtures.text("perfdash.json").replace("Perc99", "Perc100");
    ImportedFigures figures =
        Fixtures.figures(Fixtures.read("p.json", json, "members=3").rows().get(0));

    assertThat(figures.quantilesNs()).containsOnlyKeys(500, 900);
    assertThat(figures.maxNs()).isEqualTo(107.6135e6);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "\"PUT\" ! \"POST\" ! dataItems[0].labels.Operation: must be \"PUT\" or \"RANGE\"",
        "\"ms\" ! \"h\" ! dataItems[0].unit: must be ns, us, ms or s, got: \"h\"",
        "\"v1\" ! \"v2\" ! version: must be \"v1\", got: \"v2\"",
        "13.2716 ! \"fast\" ! dataItems[0].data.Perc50: must be a number >= 0, got: \"fast\"",
        "13.2716 ! 51 ! dataItems[0]: the latency of quantile 90.0% is lower than that of the previous quantile",
        "\"unit\" ! \"unit ! invalid JSON",
      })
  void namesTheFieldOfABadPerfdash(String old, String changed, String message) {
    String json = Fixtures.text("perfdash.json").replace(old, changed);

    assertThatThrownBy(() -> Fixtures.read("p.json", json, "members=3"))
        .isInstanceOf(ImportException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "{\"schemaVersion\": 4} ! is already an etcd-bench result",
        "[{\"jmhVersion\": \"1.37\"}] ! is a JMH JSON result; only perfdash JSON can be imported",
        "{\"a\": 1} ! is JSON from an unsupported tool; only perfdash JSON",
        "Hello, world ! cannot detect the format",
        "'  ' ! the file is empty",
      })
  void saysOfForeignFilesWhatTheyAre(String content, String message) {
    assertThatThrownBy(() -> Fixtures.read("f", content)).hasMessageContaining("f: " + message);
  }

  @Test
  void asksWhichOfTwoFormatsIsMeant() {
    String both = Fixtures.text("put-1-1.txt") + "\n|clients|qps|\n|--|--|\n|1|2|\n";

    assertThatThrownBy(() -> Fixtures.read("f", both))
        .hasMessageContaining("select one with --from benchmark or --from markdown");
    assertThat(List.of(ImportFormat.values()))
        .allSatisfy(f -> assertThat(ImportFormat.parse(f.label())).isEqualTo(f));
  }
}
