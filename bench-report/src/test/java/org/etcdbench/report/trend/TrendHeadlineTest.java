package org.etcdbench.report.trend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.etcdbench.core.result.LatencySummary;
import org.etcdbench.core.result.OpenSamples;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.write.HtmlWriter;
import org.etcdbench.report.write.TerminalWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A trend's headline, and the table and chart below it. */
class TrendHeadlineTest {
  private static final Scenario FIXED_RATE = OpenSamples.put(DriverKind.LEAN, 50, Arrival.CONSTANT);
  private static final List<String> NAMES = List.of("requests/s", "p50", "p99");

  @Test
  void theHeadlineTheHistoryTheChartAndTheJsonShowTheSameChange() throws IOException {
    Random random = new Random(115);
    for (int i = 0; i < 30; i++) {
      int metric = random.nextInt(NAMES.size());
      double factor =
          random.nextBoolean() ? 1.5 + random.nextDouble() : 0.3 + 0.3 * random.nextDouble();
      int after = List.of(1, 2, 3, 10, 70).get(random.nextInt(5));
      Trend trend = changed(metric, factor, 10 + random.nextInt(20), after);
      JsonNode series = json(trend).get("series").get(metric);
      double changePct = series.findValue("changePct").asDouble();
      String size = Units.signedPercent(changePct, 0);
      String direction = (factor > 1) == (metric == 0) ? "better" : "worse";
      String summary = summary(trend);
      String line = summary.lines().filter(one -> one.matches("  \\S.*")).findFirst().orElseThrow();
      String history = line.substring(line.lastIndexOf(' ') + 1);

      assertThat(changePct).isCloseTo(100 * (factor - 1), within(4.0));
      assertThat(summary.replaceAll("\\s+", " "))
          .contains(direction + ": " + NAMES.get(metric) + " " + size);
      assertThat(line).contains(NAMES.get(metric), size);
      assertThat(history.charAt(history.length() - 1) - history.charAt(0))
          .as(summary)
          .isEqualTo(factor > 1 ? 7 : -7);
      assertThat(firstChart(trend)).contains(">" + NAMES.get(metric) + "<", size, direction);
    }
  }

  @ParameterizedTest
  @CsvSource({"50, true", "50000, false"})
  void saysThatRunsArePooledOnlyIfOneIsTooShortForAPercentile(double perSec, boolean pooled) {
    Trend trend =
        Trend.of(new Nights(0).add(row(perSec, 2e6, 2e7)).results(), TrendSettings.defaults());

    assertThat(TrendView.basis(trend).contains("pooled")).isEqualTo(pooled);
  }

  private static Trend changed(int metric, double factor, int before, int after) {
    Nights nights = new Nights(0);
    for (int night = 0; night < before + after; night++) {
      double[] figures = {50, 2e6, 2e7};
      figures[metric] *= (night < before ? 1 : factor) * (1 + 0.005 * (night * 7 % 5 - 2));
      nights.add(row(figures));
    }
    return Trend.of(nights.results(), TrendSettings.defaults());
  }

  /** Takes the rate, and the median and p99 in ns. */
  private static ScenarioSummary row(double... figures) {
    long count = 200_000;
    long medianNs = Math.round(figures[1]);
    long tailNs = Math.round(figures[2]);
    LatencySummary latency =
        new LatencySummary(count, count * medianNs, tailNs, medianNs, medianNs, tailNs, tailNs);
    return new ScenarioSummary(
        FIXED_RATE, figures[0], count, 0, latency, latency, null, new Verdict(List.of()), null);
  }

  private static JsonNode json(Trend trend) throws IOException {
    StringBuilder out = new StringBuilder();
    TrendJson.write(trend, Skipped.NONE, out);
    return new ObjectMapper().readTree(out.toString());
  }

  private static String summary(Trend trend) throws IOException {
    StringBuilder out = new StringBuilder();
    TerminalWriter.USUAL.writeSummary(TrendView.of(trend, Skipped.NONE), out);
    return out.toString();
  }

  private static String firstChart(Trend trend) throws IOException {
    StringBuilder out = new StringBuilder();
    HtmlWriter.write(TrendView.of(trend, Skipped.NONE), "{}", "etcd-bench", out);
    int start = out.indexOf("<svg", out.indexOf("<main"));
    return out.substring(start, out.indexOf("</svg>", start));
  }
}
