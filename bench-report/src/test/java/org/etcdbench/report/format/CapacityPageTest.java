package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.report.summary.CapacitySamples.noneHolds;
import static org.etcdbench.report.summary.CapacitySamples.result;
import static org.etcdbench.report.summary.CapacitySamples.search;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.summary.CapacitySamples;
import org.junit.jupiter.api.Test;

class CapacityPageTest {
  private static String page(BenchResult result) throws IOException {
    StringBuilder out = new StringBuilder();
    ReportFormats.byName("html").write(result, out);
    return out.toString();
  }

  @Test
  void theHeadlineTableAndChartShowTheSameFigures() throws IOException {
    String page = page(result(CapacitySamples.fitted()));

    assertThat(page)
        .containsSubsequence(
            "<strong>PRELIMINARY</strong>",
            "can sustain about 5,300 writes/s",
            "4,750 to 5,900). Plan for up to 3,800/s.",
            "capacity (requests/s)",
            "5,300",
            "4,750 to 5,900",
            "Response time by rate",
            "The capacity is between 4750/s and 5900/s. Marked: plan for 3800/s. Marked: estimate 5300/s.");
    assertThat(page).contains("4700/s passed, p99 15.8", "5800/s failed").doesNotContain("4900/s");
  }

  @Test
  void drawsAnOverloadedTrialWithoutALatency() throws IOException {
    assertThat(page(result(search(3, 4200, 4600, 600))))
        .contains("4600/s failed, could not keep up");
  }

  @Test
  void comparesClusterSizes() throws IOException {
    String page = page(result(search(3, 4200, 4600, 600), search(7, 2100, 2300, 40)));

    assertThat(page)
        .contains(
            "<strong>PRELIMINARY</strong>",
            "Writes to the leader with 256 B values: 7 members can sustain about 2,200/s, 50% less than 3 members (4,400/s).");
  }

  @Test
  void saysThatNothingHoldsWithoutADrawingOfIt() throws IOException {
    BenchResult none = result(noneHolds(3, 500));

    assertThat(page(none))
        .contains("<strong>NONE</strong>")
        .doesNotContain("capacity (requests/s)");
  }
}
