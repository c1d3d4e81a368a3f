package org.etcdbench.report.trend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.MemberCosts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;

class TrendCostsTest {
  private static final double MIB = 1 << 20;
  private static final ScenarioSummary WITHOUT_COSTS = Nights.row(ResultSamples.put(3), 1);

  private final Nights nights = new Nights(0);

  @Test
  void reportsMoreCpuTimeAndMemoryAtTheSameThroughput() throws IOException {
    addTenNights(200, 100, 100);
    addTenNights(240, 150, 100);
    String page = TrendFormatsTest.page(trend());

    assertThat(summary(trend()))
        .startsWith("WORSE")
        .contains("cpu +20%, memory.resident +25%", "cpu 200 us 240 us +20%", "250 MiB +25%")
        .doesNotContain("requests/s");
    assertThat(page).contains("240\u202f\u00b5s", "250\u202fMiB");
  }

  @Test
  void doesNotBlameAFasterBuildForTheMemoryOfItsAdditionalWrites() {
    addTenNights(200, 100, 100);
    addTenNights(200, 100, 150);

    assertThat(trend().series())
        .filteredOn(series -> series.metric().name().equals("memory.resident"))
        .flatExtracting(series -> series.points())
        .hasSize(20)
        .allMatch(point -> point.value() == 200 * MIB);
  }

  @Test
  void skipsResultsWithoutACostAndSaysSo() throws IOException {
    nights.add(WITHOUT_COSTS).add(WITHOUT_COSTS);
    addTenNights(200, 100, 100);

    assertThat(summary(trend()))
        .contains("2 points where cpu was not measured", "2 points where memory was not measured");
    assertThat(new OtavaFiles(trend()).leftOut()).isZero();
  }

  @Test
  void mentionsACostThatNoResultHasOnlyIfItWasRequested() throws IOException {
    nights.add(WITHOUT_COSTS);
    TrendSettings cpu = new TrendSettings(List.of(TrendMetric.byName("cpu")), List.of(), 0.001, 1);

    assertThat(summary(trend())).doesNotContain("cpu", "memory");
    assertThat(summary(Trend.of(nights.results(), cpu))).contains("cpu was not measured");
  }

  @Test
  void exportsCpuTimeInMicrosecondsAndMemoryInBytes() throws IOException {
    addTenNights(200, 100, 100);
    StringBuilder csv = new StringBuilder();
    new OtavaFiles(trend()).writeCsv(csv);

    assertThat(csv).contains("_cpu_us,", "_memory_resident_bytes", ",200.000000,209715200.000000");
  }

  /** Each write adds 1 MiB to the memory of an empty member. */
  private void addTenNights(double cpuUs, double emptyMib, double writes) {
    Map<String, Double> figures =
        Map.of(
            "cpu", cpuUs * 1000,
            "memory.resident", (emptyMib + writes) * MIB,
            "memory.resident.growth", writes * MIB,
            "revision.first", 0.0,
            "revision.last", writes);
    ScenarioSummary row = WITHOUT_COSTS;
    for (int night = 0; night < 10; night++) {
      nights.add(
          new ScenarioSummary(
              row.scenario(),
              row.okPerSec(),
              row.requests(),
              0,
              row.latency(),
              null,
              null,
              row.verdict(),
              MemberCosts.from(name -> figures.getOrDefault(name, Double.NaN))));
    }
  }

  private Trend trend() {
    return Trend.of(nights.results(), TrendSettings.defaults());
  }

  private static String summary(Trend trend) throws IOException {
    StringBuilder out = new StringBuilder();
    TerminalWriter.USUAL.writeSummary(TrendView.of(trend, Skipped.NONE), out);
    return out.toString().replaceAll("\\s+", " ");
  }
}
