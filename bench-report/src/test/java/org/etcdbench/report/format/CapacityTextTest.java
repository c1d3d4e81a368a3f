package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.report.summary.CapacitySamples.result;
import static org.etcdbench.report.summary.CapacitySamples.search;

import java.io.IOException;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.report.summary.CapacityAnswer;
import org.etcdbench.report.summary.CapacityAnswer.Standing;
import org.etcdbench.report.summary.CapacityChange;
import org.junit.jupiter.api.Test;

class CapacityTextTest {
  @Test
  void beginsWithTheAnswerAndThenShowsEachTrial() throws IOException {
    StringBuilder out = new StringBuilder();
    new CapacityText(result(search(3, 4200, 4600, 600)), 80, false).write(out);

    assertThat(out.toString().lines().toList())
        .contains(
            "RESULT        3 members sustained 4,200 writes/s to the leader with p99 < 20 ms",
            "              and errors < 0.1%; 4,600/s failed.",
            "              The test ran at 4,200/s for 10 min with a p99 of at most 15.8 ms.",
            "              After the overload at 4,600/s, latency recovered in 4 s.")
        .anyMatch(
            line -> line.matches(" +4,600 +19\\.7 +61\\.0 +71% +6 s +failed \\(overloaded\\)"));
  }

  @Test
  void theFullReportAddsLateEpisodesAndWhyEachRateWasTried() throws IOException {
    StringBuilder out = new StringBuilder();
    new CapacityText(result(search(3, 4200, 4600, 600)), 80, false).writeFull(out);

    assertThat(out.toString())
        .containsPattern(
            "4,600 +19\\.7 +61\\.0 +71% +1 +6 s +failed \\(overloaded\\) +because the last rate");
  }

  @Test
  void doesNotCallAnOpenQuestionAnAnswer() {
    assertThat(standing(search(3, 1500, 5100, 600))).isEqualTo(Standing.UNDECIDED);
    assertThat(standing(search(3, 4200, 4600, 40))).isEqualTo(Standing.PRELIMINARY);
  }

  private static Standing standing(CapacityResult search) {
    return CapacityAnswer.of(result(search)).get(0).standing();
  }

  @Test
  void comparesSizesAndSaysWhereNoDifferenceIsKnown() {
    assertThat(
            CapacityChange.bySize(result(search(3, 4000, 4200, 600), search(7, 2000, 2100, 600))))
        .extracting(CapacityChange::sentence)
        .containsExactly(
            "writes to the leader: 7 members sustained 2,000/s, 50% less than 3 members (4,000/s).");
    assertThat(
            CapacityChange.bySize(result(search(3, 4000, 4200, 600), search(7, 4100, 4300, 600))))
        .extracting(CapacityChange::sentence)
        .allMatch(
            sentence ->
                sentence.contains("no measurable difference between 7 members and 3 members"));
  }
}
