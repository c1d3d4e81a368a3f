package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.base.Splitter;
import com.google.common.collect.ObjectArrays;
import com.google.common.collect.Streams;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The operations and settings that the text around a result states. A tilde ends a line. */
class StatedContextTest {
  private static final String SUMMARY =
      "Summary:" + Splitter.on("Summary:").splitToList(Fixtures.text("flags-in-prose.md")).get(1);
  private static final List<String> FORMATS =
      List.of(
          SUMMARY,
          "| QPS |\n|---|\n| 70 |\n",
          ",etcd-v3.5.16\nTOTAL-REQUEST-NUMBER,700\nAVG-THROUGHPUT,70 req/sec\n");

  /** Each @ stands for a summary with its own figures. */
  private static ImportedFile read(String text, String... settings) throws ImportException {
    String content =
        Pattern.compile("@")
            .matcher(text)
            .replaceAll(at -> SUMMARY.replace("0.0625", "0.0625" + at.start()));
    return Fixtures.read(
        "t", content.replace(" ~ ", "\n"), ObjectArrays.concat("members=3", settings));
  }

  private static String keys(ImportedFile file, ScenarioKey key) {
    return file.rows().stream()
        .map(row -> row.key(key).orElse("-"))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "operation-in-title.md, conns=1, 8000, 40000",
    "operation-in-title.md, operation=put, 8000, 40000",
    "dbtester-titles.md, conns=1, 25000, 125000"
  })
  void writesAndReadsKeepTheirFigures(String name, String setting, double writes, double reads)
      throws ImportException {
    assertThat(Fixtures.fixture(name, "members=3", setting).rows())
        .extracting(row -> row.scenario().operation(), row -> Fixtures.figures(row).okPerSec())
        .containsExactlyInAnyOrder(tuple(Operation.PUT, writes), tuple(Operation.RANGE, reads));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "## Read",
        "Get:",
        "READ TEST",
        "**Reads**",
        "=== read ===",
        "Read ~ ----",
        "Read summary:",
        "### 2. Random reads after the writes",
        "# Writes ~ ## Read 1M keys",
        "# Reads ~ ## SSD",
        "## 读"
      })
  void aTitledReadIsNeverAWriteInAnyFormat(String title) throws ImportException {
    for (String result : FORMATS) {
      String text = title + "\n\n" + result;
      assertThat(keys(read(text), ScenarioKey.OPERATION)).isEqualTo("range");
      assertThat(keys(read(text, "operation=list"), ScenarioKey.OPERATION)).isEqualTo("list");
      assertThat(text)
          .satisfiesAnyOf(
              any ->
                  assertThatThrownBy(() -> read(text, "operation=put"))
                      .isInstanceOf(ImportException.class)
                      .hasMessageStartingWith("t, line"),
              any ->
                  assertThat(keys(read(text, "operation=put"), ScenarioKey.OPERATION))
                      .isEqualTo("range"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "## With background reads",
        "## Read-ahead off",
        "## List of results",
        "## Reads and writes",
        "## Read ~ ## SSD",
        "This is what we get:"
      })
  void aTitleThatNamesNoSingleOperationLeavesItToTheUser(String title) throws ImportException {
    for (String result : FORMATS) {
      String text = title + "\n\n" + result;
      assertThat(keys(read(text, "operation=put"), ScenarioKey.OPERATION)).isEqualTo("put");
      assertThatThrownBy(() -> read(text)).hasMessageContaining("-p operation");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Here are the reads.",
        "Results of the reads on our three machines in the new data center, with the new NVMe disks",
        "2026-03-04 10:00:00 starting reads"
      })
  void aSentenceAboutReadsWarnsOfAGivenWrite(String sentence) throws ImportException {
    String text = sentence + " ~ @";

    assertThat(read(text, "operation=put").warnings()).anyMatch(one -> one.contains("reads"));
    assertThat(read(text, "operation=range").warnings()).noneMatch(one -> one.contains("reads"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          Put: ~ @ ~ Get: ~ @                                              ; put range
          Read: ~ 100 clients: ~ @ ~ 101 clients: ~ @                      ; range range
          benchmark --clients=100 put --total=100000 ~ @ ~ ## Read ~ @     ; put range
          benchmark put --total=9 ~ ## Random reads ~ | QPS | ~ |-| ~ | 7 |; range
          """)
  void theNearestTitleOrCommandNamesTheOperation(String text, String operations)
      throws ImportException {
    assertThat(keys(read(text), ScenarioKey.OPERATION)).isEqualTo(operations);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "From there (`%s`):",
        "From there (%s):",
        "%s",
        "We ran benchmark %s.",
        "**%s**",
        "[%s]",
        "<code>benchmark %s</code>"
      })
  void theFlagsOfACommandInProseAreAllRead(String line) throws ImportException {
    ImportedFile file =
        read(line.formatted("--conns=20 --clients=100 put --total=100000 --val-size=256") + " ~ @");

    assertThat(keys(file, ScenarioKey.CONNS)).isEqualTo("20");
    assertThat(keys(file, ScenarioKey.VALUE_SIZE)).isEqualTo("256");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "All used --conns=20. ~ %s",
        "`%s` with `--conns 20`",
        "%s ~ --conns=20",
        "FLAGS='--conns=20' ~ %s $FLAGS"
      })
  void aFlagOutsideItsCommandMakesTheDefaultUnknown(String lines) throws ImportException {
    ImportedFile file =
        read(lines.formatted("benchmark --clients=100 put --total=100000") + " ~ @");

    assertThat(keys(file, ScenarioKey.CONNS)).isEqualTo("-");
    assertThat(file.warnings()).anyMatch(warning -> warning.contains("--conns=20"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "We ran `benchmark put` on one machine of the new data center, each time with `--conns=20`.",
        "ssh a \"benchmark --conns=20 put\""
      })
  void aFlagWithoutACommandIsReported(String line) throws ImportException {
    ImportedFile file = read(line + " ~ @", "operation=put");

    assertThat(keys(file, ScenarioKey.CONNS)).isEqualTo("-");
    assertThat(file.warnings()).anyMatch(warning -> warning.contains("--conns=20"));
  }

  @Test
  void theFlagOfOneCommandLeavesTheDefaultOfTheNext() throws ImportException {
    String command = "benchmark --clients=100 put --total=100000";

    assertThat(
            keys(
                read("With --conns=20: ~ " + command + " --conns=20 ~ @ ~ " + command + " ~ @"),
                ScenarioKey.CONNS))
        .isEqualTo("20 1");
  }

  @ParameterizedTest
  @CsvSource({
    "CPU, 71 74 72, 1",
    "CPU, 70 75 70, 1",
    "Auslastung, 71 72 74, 1",
    "Last, 3.4 2.9 4.1, 1",
    "Dauer, 2.5 2.0 1.7, 1",
    "Dauer, 2500 2000 1667, 1",
    "Disks, 1 1 2 2, 2",
    "Disks, 1 2 4, 3",
    "CPU, 2 4 8, 3",
    "CPU, 60 60 64 64, 2",
    "Batch, 100 150 250, 3",
    "Shards, 13 13 17 17, 2",
    "Build, 101 102 107, 3"
  })
  void measuredNumbersBesideRunsAreIgnoredAndSettingsAreVariants(
      String heading, String cells, int tests) throws ImportException {
    String rows =
        Streams.mapWithIndex(
                Stream.of(cells.split(" ")),
                (cell, i) -> "%s,%s,10000,%s\n".formatted(i + 1, cell, 4000 + 1000 * i))
            .collect(Collectors.joining());
    ImportedFile file = read("Run," + heading + ",Requests,QPS\n" + rows, "operation=put");

    assertThat(file.rows()).hasSize(tests);
    assertThat(file.warnings()).anyMatch(warning -> warning.contains(heading));
  }

  @Test
  void theFirstSentenceNamesTheVariantOfEachFigure() throws ImportException {
    BenchResult result = Fixtures.result(List.of(Fixtures.fixture("headline-variants.md")));

    assertThat(org.etcdbench.report.summary.Summary.of(result).answer())
        .contains("5,000 writes/s (etcd)", "27,000 reads/s (otherdb)");
  }
}
