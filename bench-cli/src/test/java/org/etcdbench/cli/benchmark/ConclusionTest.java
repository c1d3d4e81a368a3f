package org.etcdbench.cli.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Consistency;
import org.junit.jupiter.api.Test;

class ConclusionTest {
  private static String verdict(double meanMs) {
    BenchResult result =
        new ResultSamples()
            .row(ResultSamples.range(3, Consistency.LINEARIZABLE), 1, meanMs)
            .build();
    return new Conclusion(result, false, "etcd-bench").lines().get(0);
  }

  @Test
  void asksForMoreRequestsOnlyAfterABriefRun() {
    assertThat(verdict(0.02)).startsWith("VALID").contains("too short");
    assertThat(verdict(50)).startsWith("VALID").doesNotContain("too short");
  }
}
