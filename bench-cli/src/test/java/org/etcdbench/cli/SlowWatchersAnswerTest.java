package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;
import org.junit.jupiter.api.Test;

class SlowWatchersAnswerTest {
  @Test
  void theSummaryIsInvalidAndOnlyTheWritesMeetTheirTargets() throws ProfileException {
    Summary summary =
        Summary.of(
            new SyntheticResults("watch", "watchers=10").withSlowWatchers().result(),
            Stream.of("watch.qps>180", "watch.p99<60s", "put.p99<60s").map(Slo::parse).toList());

    assertThat(summary.standing().badge()).isEqualTo(Standing.Badge.INVALID);
    assertThat(summary.objectives())
        .extracting(Objective::missed)
        .containsExactly(true, true, false);
    assertThat(summary.explanation()).anyMatch(remark -> remark.contains("100 of 200"));
  }

  @Test
  void aClusterIsNotSufficientForKubernetes() throws ProfileException {
    assertThat(Summary.of(new SyntheticResults("kubernetes").withSlowWatchers().result()).answer())
        .contains("not sufficient", "watchers");
  }
}
