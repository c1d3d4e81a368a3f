package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A throughput that a file states is imported, or named in a warning, or the file is refused. */
class StatedThroughputsTest {
  private static final String PUT = Fixtures.text("put-1-1.txt");
  private static final String TABLE = "| op | clients | qps |\n|---|---|---|\n| put | 7 | 2114 |\n";
  private static final int MAIN_LINES = 7;
  private static final Pattern PER_SEC = Pattern.compile("Requests/sec:\\s+(\\S+)");

  private static ImportedFile read(String text) throws ImportException {
    return Fixtures.read("f", text, "members=3", "operation=put");
  }

  private static String example(String name) throws IOException {
    return Files.readString(Path.of("../docs/examples", name));
  }

  private static List<Double> throughputs(ImportedFile file) {
    return file.rows().stream()
        .map(row -> row.importedRow().orElseThrow())
        .flatMap(row -> Objects.requireNonNullElse(row.runs(), List.of(row.figures())).stream())
        .map(ImportedFigures::okPerSec)
        .filter(Objects::nonNull)
        .toList();
  }

  private static List<Double> stated(String text) {
    return PER_SEC.matcher(text).results().map(found -> Double.valueOf(found.group(1))).toList();
  }

  private static String joined(List<String> lines, String prefix) {
    return lines.stream().map(line -> prefix + line + "\n").collect(Collectors.joining());
  }

  @Test
  void aSummaryWithoutItsFirstLinesHasItsThroughputAndItsCommand() throws ImportException {
    ImportedFile file = Fixtures.fixture("trimmed-summary.md", "members=3");
    ScenarioResult row = file.rows().get(0);

    assertThat(Fixtures.figures(row))
        .usingRecursiveComparison()
        .ignoringFields("roundingPct")
        .isEqualTo(new ImportedFigures(null, 9950.0, null, null, 1e7, 2e6, 9e7, Map.of(), 0));
    assertThat(row.scenario().load().label()).isEqualTo("10/100");
    assertThat(row.verdict().valid()).isTrue();
  }

  @Test
  void aSummaryOfOnlyAThroughputHasNoInventedLatency() throws ImportException {
    assertThat(Fixtures.figures(read("benchmark put\nRequests/sec: 9950.0000\n").rows().get(0)))
        .isEqualTo(new ImportedFigures(null, 9950.0, null, null, null, null, null, Map.of(), 0));
  }

  @Test
  void aTrimmedSummaryDoesNotTakeTheSettingsOfALowerRate() throws ImportException {
    ImportedFile file = read("benchmark put --rate=100\nRequests/sec: 9950.0000\n");

    assertThat(file.rows().get(0).scenario().load().label()).isEqualTo("1/1");
  }

  @Test
  void aCopyOfATrimmedSummaryIsNoSecondRun() {
    assertThatThrownBy(() -> read("benchmark put\nRequests/sec: 9950.1234\n".repeat(2)))
        .isInstanceOf(ImportException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "put-1-1.txt, ''",
    "put-1-1.txt, '> '",
    "put-1-1.txt, '2026-11-27T23:52:34.123Z '",
    "put-errors.txt, ''",
    "range-precise-sample.txt, ''",
    "txn-mixed.txt, ''",
    "healthy/put-rate.txt, '    '"
  })
  @QuickSystemTest
  void anOutputCutAtAnyLinesKeepsItsThroughputsOrIsRefused(String name, String prefix) {
    List<String> lines = Fixtures.text(name).lines().toList();
    int imported = 0;
    for (int from = 0; from < lines.size(); from++) {
      for (int to = from + 1; to <= lines.size(); to++) {
        String part = joined(lines.subList(from, to), prefix);
        // only short parts are cut at both ends, which keeps the test quick
        boolean chosen = from == 0 || to == lines.size() || to - from <= MAIN_LINES;
        if (chosen && !stated(part).isEmpty()) {
          imported += importsAll(from % 2 == to % 2 ? part : "```\n" + part + "```\n") ? 1 : 0;
        }
      }
    }
    assertThat(imported).isGreaterThan(MAIN_LINES);
  }

  /** Returns false if the text is refused. */
  private static boolean importsAll(String text) {
    try {
      assertThat(throughputs(read(text))).as(text).containsExactlyElementsOf(stated(text));
      return true;
    } catch (ImportException e) {
      return false;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "> "})
  void aTrimmedSummaryAfterAWholeOneIsAnotherRun(String prefix) throws ImportException {
    List<String> second = PUT.replace("835.0859", "836.1234").lines().toList();
    for (int from = 0; !stated(joined(second.subList(from, second.size()), "")).isEmpty(); from++) {
      List<String> lines = new ArrayList<>(PUT.lines().toList());
      lines.addAll(second.subList(from, second.size()));

      assertThat(throughputs(read(joined(lines, prefix))))
          .as("from line %d", from + 1)
          .containsExactly(835.0859, 836.1234);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "QPS: 9950",
        "**Throughput:** 9,950",
        "- Requests per second = 9950.5",
        "After the upgrade, we saw about 9.9k writes/s.",
        "It reached 9 950 QPS",
        "吞吐量：9950",
        "Average: 10 ms, 9950/s",
        "> Requests/sec: 9950.0000",
        "name;Write QPS\nx;9950",
      })
  void aThroughputBesideAnyFormatIsNamedInAWarningOrRefused(String stray) throws IOException {
    List<String> hosts =
        List.of(
            PUT,
            TABLE,
            "op,clients,qps\nput,7,2114\n",
            example("check-perf.txt"),
            example("go-ycsb.txt"),
            example("dbtester-summary.txt"),
            example("rw-heatmaps.csv"));
    for (String host : hosts) {
      assertAccountedFor(stray + "\n\n" + host, 1);
      assertAccountedFor(host + "\n" + stray + "\n", CharMatcher.is('\n').countIn(host) + 2);
    }
  }

  /** Asserts that a row has the stray throughput, or that a message has its place. */
  private static void assertAccountedFor(String text, int line) {
    try {
      ImportedFile file = read(text);
      if (!throughputs(file).contains(9950.0)) {
        assertThat(file.warnings())
            .as(text)
            .anyMatch(one -> one.startsWith("f, line " + line + ":"));
      }
    } catch (ImportException e) {
      assertThat(e).as(text).hasMessageStartingWith("f");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "put,9,9950;op,clients,qps;put,7,2114 ! 1",
        "put | 9 | 9950;;op | clients | qps;-|-|-;put | 7 | 2114 ! 1",
        "type,ratio,conn_size,value_size,iter1;DATA,4,32,256,10:20,9950:9950 ! 2",
        "AVG-THROUGHPUT,9950 req/sec;,etcd;TOTAL-REQUEST-NUMBER,5;AVG-THROUGHPUT,5 req/sec ! 1",
        ",etcd;TOTAL-REQUEST-NUMBER,5;AVG-THROUGHPUT,9950 req/sec;AVG-THROUGHPUT,5 req/sec ! 3",
      })
  void aRowThatLostItsHeadingsIsNamedInAWarningOrRefused(String text, int line) {
    assertAccountedFor(text.replace(';', '\n'), line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "We reached 2,114 writes/s.",
        "About 2.1k QPS",
        "## Throughput, 3 nodes",
        "QPS (higher is better)",
        "The disk writes 500 MB/s.",
        "Throughput is 20% lower.",
      })
  void textWithoutAnotherThroughputCausesNoWarning(String text) throws ImportException {
    assertThat(read(TABLE + "\n" + text + "\n").warnings()).isEmpty();
  }

  @Test
  void wholeOutputsOfOtherToolsCauseNoWarningAboutTheirThroughputs() throws Exception {
    for (String name : List.of("check-perf.txt", "go-ycsb.txt", "rw-heatmaps.csv")) {
      assertThat(Fixtures.read("f", example(name), "members=3").warnings()).as(name).isEmpty();
    }
    // the one warning is about the column of ZooKeeper
    assertThat(read(example("dbtester-summary.txt")).warnings()).hasSize(1);
  }
}
