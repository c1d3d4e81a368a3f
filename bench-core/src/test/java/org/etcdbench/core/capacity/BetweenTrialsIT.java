package org.etcdbench.core.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.scenario.HeldCluster;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SystemTest
class BetweenTrialsIT {
  private static final int VALUE_BYTES = 100_000;
  private static final int WRITES = 400;

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path workRoot;

  @ParameterizedTest
  @ValueSource(strings = {"3.4", "3.5"})
  void theNextTrialGetsTheSpaceOfTheHistoryBack(String version) throws Exception {
    Plan plan =
        Profiles.parse(
            "p", "scenarios: [{ operation: put, rate: 100 }]", List.of(), MemberNames.ours());
    Scenario test = plan.scenarios().get(0);
    RunListener silent = new RunListener() {};
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.version(version), workRoot), Time.SYSTEM);
        Cluster cluster = clusters.open(1, "searched");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      Session session = Plans.session("it", clusters, "0", Time.SYSTEM, silent);
      RecoveryProbe probe = new RecoveryProbe(session, HeldCluster.of(cluster, silent), test, plan);
      BetweenTrials between = new BetweenTrials(cluster, test, probe, true);
      double emptyBytes = between.makeRoom().freeBytes();
      for (int i = 0; i < WRITES; i++) {
        raw.put("large", "x".repeat(VALUE_BYTES));
      }

      double lostBytes = emptyBytes - between.makeRoom().freeBytes();

      assertThat(lostBytes).isLessThan(WRITES * VALUE_BYTES / 4.0);
      assertThat(raw.count()).isOne();
    }
  }
}
