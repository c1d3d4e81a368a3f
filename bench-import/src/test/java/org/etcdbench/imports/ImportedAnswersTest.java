package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the summary says about imported loads. */
class ImportedAnswersTest {
  private static final String HEATMAP =
      """
      type,ratio,conn_size,value_size,iter1,iter2,comment
      PARAM,,,,,,"key_size=256,range_limit=100"
      DATA,4.0000,32,256,1600.5:400.5,1620.5:404.5,
      """;

  private static Summary summary(ImportedFile file) {
    return Summary.of(Fixtures.result(List.of(file)));
  }

  /** An output without a histogram. */
  private static String output(double totalSeconds, double slowestSeconds, double perSec) {
    return String.format(
        Locale.ROOT,
        """
        Summary:
          Total:\t%.4f secs.
          Slowest:\t%.4f secs.
          Fastest:\t0.0010 secs.
          Average:\t0.0040 secs.
          Stddev:\t0.0010 secs.
          Requests/sec:\t%.4f
        """,
        totalSeconds,
        slowestSeconds,
        perSec);
  }

  @Test
  void theAnswerHasTheMostConnectionsIfTheClientsAreUnknown() throws ImportException {
    ImportedFile file =
        SampleTables.read(
            "| Connections | Write QPS | ~ | 1 | 58 | ~ | 256 | 4628 | ~ | 64 | 904 |", "");

    assertThat(summary(file).answer()).contains("4,628");
  }

  @ParameterizedTest
  @CsvSource({"conns,qps,0.4", "clients,qps,0.4", "rate,p99 (ms),0.4"})
  void sizesAreComparedAtTheHeaviestKnownLoad(String load, String figure, double ratio)
      throws ImportException {
    String table =
        "members,op,"
            + load
            + ","
            + figure
            + "\n3,put,1,100\n3,put,256,5000\n3,put,8,700\n7,put,1,80\n7,put,256,2000\n7,put,8,490\n";

    assertThat(summary(Fixtures.read("t", table)).headline().changes())
        .singleElement()
        .satisfies(change -> assertThat(change.ratio()).isCloseTo(ratio, within(1e-9)));
  }

  @ParameterizedTest
  @CsvSource({"8.0, 0.5, 126.5", "9.3, 6.66, 126.5", "5.5, 5.1, 40"})
  void aRunThatDroppedRequestsKeepsItsRateAndIsOverloaded(
      double total, double slowest, double perSec) throws ImportException {
    ImportedFile file =
        Fixtures.read(
            "f",
            "benchmark put --rate=500 --total=4000\n" + output(total, slowest, perSec),
            "members=3");

    ScenarioResult row = file.rows().get(0);
    assertThat(row.key(ScenarioKey.RATE)).contains("500");
    assertThat(row.okPerSec()).isEqualTo(perSec);
    assertThat(Fixtures.codes(row)).containsExactly(Finding.Code.OVERLOADED);
    assertThat(summary(file).tests().get(0).figures().get(0).fellBehind()).isTrue();
  }

  @Test
  void aShortRunThatWasNotLateBelongsToAnotherCommand() throws ImportException {
    String text = "benchmark put --rate=500 --total=4000\n" + output(2, 0.1, 500);

    ScenarioResult row = Fixtures.read("f", text, "members=3", "operation=put").rows().get(0);

    assertThat(row.key(ScenarioKey.RATE)).isEmpty();
    assertThat(Fixtures.codes(row)).isEmpty();
  }

  @Test
  void thePutsOfWatchLatencyHaveAFixedRate() throws ImportException {
    String text = "benchmark watch-latency --put-total=200\nPut summary:\n" + output(2, 0.1, 100);

    ImportedFile file = Fixtures.read("f", text, "members=3");

    assertThat(file.rows().get(0).key(ScenarioKey.RATE)).contains("100");
    assertThat(summary(file).tests().get(0).figures().get(0).keptUp()).isTrue();
  }

  @Test
  void outputsThatDifferOnlyInTheirEndpointsAreVariantsWithoutATarget() throws ImportException {
    String command = "benchmark put --total=1000 --endpoints=";
    String text = command + "a,b,c\n" + output(4, 0.1, 250) + command + "a\n" + output(5, 0.1, 200);

    assertThat(Fixtures.read("f", text, "members=3").rows())
        .extracting(row -> row.scenario().variant(), row -> row.key(ScenarioKey.TARGET).isPresent())
        .containsExactly(tuple("3 endpoints", false), tuple("1 endpoint", false));
  }

  @Test
  void theRowsOfAHeatmapAreNamedByTheirValueSizes() throws ImportException {
    String text = HEATMAP + "DATA,4.0000,32,16384,410.5:102.5,412.5:103.5,\n";

    assertThat(summary(Fixtures.read("f", text, "members=1")).tests())
        .extracting(TestRow::name)
        .contains("Writes of 256 B", "Writes of 16.0 KiB")
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({"main, patch", "result-202601051000, result-202601061000"})
  void theNamesOfHeatmapFilesAreVariants(String first, String second) throws ImportException {
    List<ImportedFile> files = heatmaps(first, second, HEATMAP.replace("16", "17"));

    assertThat(files)
        .map(file -> file.rows().get(0))
        .extracting(
            row -> row.scenario().variant(), ScenarioResult::runCount, ScenarioResult::okPerSec)
        .containsExactly(
            tuple("rw-ratio 4, " + first, 2, 1610.5), tuple("rw-ratio 4, " + second, 2, 1710.5));
  }

  @Test
  void aCopyOfAHeatmapIsRefused() {
    assertThatThrownBy(() -> ImportedResult.requireDistinctRows(heatmaps("main", "copy", HEATMAP)))
        .isInstanceOf(ImportException.class);
  }

  private static List<ImportedFile> heatmaps(String first, String second, String secondText)
      throws ImportException {
    return new Importer(GivenKeys.parse(List.of("members=1")), null)
        .read(List.of(Map.entry(first + ".csv", HEATMAP), Map.entry(second + ".csv", secondText)));
  }
}
