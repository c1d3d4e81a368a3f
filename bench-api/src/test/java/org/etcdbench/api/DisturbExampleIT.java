package org.etcdbench.api;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;

/** Exercises calls that {@code docs/guides/library.md} lists. */
@SystemTest
class DisturbExampleIT {

  @Test
  void killsTheLeaderAndAuditsTheWrites() {
    Result result =
        EtcdBench.local(3).measure("put").rate(50).warmup(ofMillis(200)).disturb("kill-leader@2s");

    long lost = result.lostWrites();

    assertThat(lost).isZero();
    assertThat(result.toString()).contains("the leader, was killed");
  }
}
