package org.etcdbench.api;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.result.BusyMachine;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** An example of {@code docs/guides/library.md}. */
@SystemTest
class VersionsExampleIT {

  @Test
  void runsTwoVersionsInTurn() throws InterruptedException {
    EtcdForTests.version("3.4");
    EtcdForTests.version("3.5");

    List<Result> results =
        EtcdBench.local(1)
            .measure("put")
            .clients(10)
            .warmup(ofMillis(200))
            .set("measurement.requests", 2000)
            .runs(4)
            .compareVersions("3.4", "3.5");

    assertThat(results)
        .extracting(result -> result.details().environment().etcdVersion().substring(0, 3))
        .containsExactly("3.4", "3.5");
    results.forEach(result -> result.details().scenarios().forEach(BusyMachine::isTheOnlyExcuseOf));
    Assumptions.assumeTrue(results.stream().allMatch(Result::valid), "the machine was busy");

    GateDecision decision = results.get(1).gate(results.get(0));

    assertThat(decision.toString())
        .containsAnyOf("PASS", "IMPROVEMENT", "INCONCLUSIVE", "REGRESSION");
  }
}
