package org.etcdbench.core.run.prefill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.SimulatedTime;
import org.etcdbench.core.workload.Workload;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrefillTest {

  @ParameterizedTest
  @CsvSource({"50, 256, 3000, 3000", "50, 10240, 1024, 10008", "5000, 256, 3000, 300"})
  void isPacedByKeysAndBytesOnAnExistingCluster(int perSec, int valueBytes, int keys, long millis)
      throws Exception {
    Scenario test =
        Profiles.parse(
                "reads.yaml",
                String.format(
                    "scenarios: [{ operation: range, rate: %d, value-size: %d, key-space: %d }]",
                    perSec, valueBytes, keys),
                List.of(),
                MemberNames.ours())
            .scenarios()
            .get(0);
    SimulatedTime time = new SimulatedTime();
    FakeCluster cluster = new FakeCluster(3);

    new Prefill(cluster)
        .prepare(
            test,
            new Workload(test, cluster.keyPrefix()),
            RunGuards.all(cluster, StopRules.NEVER, time));

    assertThat(cluster.prefilled()).hasSize(keys);
    assertThat(time.passed().toMillis()).isCloseTo(millis, within(1L));
  }
}
