package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.report.summary.CapacitySamples.noneHolds;
import static org.etcdbench.report.summary.CapacitySamples.result;
import static org.etcdbench.report.summary.CapacitySamples.search;

import java.io.IOException;
import org.etcdbench.core.result.BenchResult;
import org.junit.jupiter.api.Test;

class CapacityPageTest {
  private static String page(BenchResult result) throws IOException {
    StringBuilder out = new StringBuilder();
    new HtmlFormat().write(result, out);
    return out.toString();
  }

  @Test
  void beginsWithTheRateThatHoldsAndDrawsEveryTrial() throws IOException {
    String page = page(result(search(3, 4200, 4600, 600)));

    assertThat(page)
        .containsSubsequence(
            "<strong>RESULT</strong>",
            "3 members sustained 4,200 writes/s to the leader with p99 &lt; 20 ms",
            "sustained requests/s",
            "Response time by rate",
            "The capacity is between 4200/s and 4600/s.");
    assertThat(page).contains("4200/s passed, p99 15.8", "4600/s failed, could not keep up");
  }

  @Test
  void comparesClusterSizes() throws IOException {
    String page = page(result(search(3, 4200, 4600, 600), search(7, 2100, 2300, 40)));

    assertThat(page)
        .contains(
            "<strong>PRELIMINARY</strong>",
            "Writes to the leader: 7 members sustained 2,100/s, 50% less than 3 members (4,200/s).");
  }

  @Test
  void saysThatNothingHoldsWithoutADrawingOfIt() throws IOException {
    BenchResult none = result(noneHolds(3, 500));

    assertThat(page(none)).contains("<strong>NONE</strong>").doesNotContain("sustained requests/s");
  }
}
