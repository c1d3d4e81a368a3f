package org.etcdbench.api;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;

/** Exercises calls that {@code docs/guides/library.md} lists. */
@SystemTest
class CapacityExampleIT {

  @Test
  void confirmsARate() {
    Result result =
        EtcdBench.local(1)
            .measure("put")
            .warmup(ofMillis(200))
            .capacity(CapacitySearch.meeting("put.p50<1s").quick().atLeast(4));

    boolean sustained = result.capacityPerSec().isPresent();

    assertThat(sustained).isTrue();
  }
}
