package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.checks.LeaseChecks;
import org.etcdbench.core.run.scenario.ScenarioRuns;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;

/** Where the leases of a mass expiry are renewed. */
@SystemTest
class ExpiryRenewalIT {

  private static final String STREAMS =
      "grpc_server_started_total{grpc_method=\"LeaseKeepAlive\",grpc_service=\"etcdserverpb.Lease\",grpc_type=\"bidi_stream\"}";

  @Test
  void usesSeveralStreamsToTheLeaderAndRecordsTheSpread() throws Exception {
    Plan plan =
        Profiles.parse(
            "expiry.yaml",
            "{ warmup: { iterations: 0 }, measurement: { iterations: 1 }, scenarios: [{ operation: expiry, target: followers, key-space: 200, ttl: 9s, rate: 10 }] }",
            List.of(),
            MemberNames.ours());
    Scenario test = plan.scenarios().get(0);
    try (LocalClusters clusters = EtcdForTests.clusters("ExpiryRenewalIT");
        Cluster cluster = clusters.open(3, "leases")) {
      String leader = cluster.control().leadership().leader();

      RunResult run =
          ScenarioRuns.execute(
                  Time.SYSTEM,
                  new RunListener() {},
                  plan.iterationLimit(),
                  cluster,
                  DriverSamples.open(test, cluster, false),
                  test,
                  1,
                  plan.observe(),
                  1,
                  List.of())
              .run();

      assertThat(run.findings())
          .anyMatch(
              finding ->
                  finding
                      .message()
                      .startsWith("the deadlines of the 200 leases were spread over "));
      for (Endpoint member : cluster.endpoints()) {
        try (RawEtcd raw = new RawEtcd(member)) {
          assertThat(raw.counter(STREAMS)).isEqualTo(member.member().equals(leader) ? 4 : 0);
        }
      }
    }
    assertThat(LeaseChecks.of(test, Duration.ofMillis(1800), test.leases().orElseThrow()).code())
        .isEqualTo(Finding.Code.LEASE_DEADLINES);
    assertThat(LeaseChecks.of(test, Duration.ofMillis(1801), test.leases().orElseThrow()).code())
        .isEqualTo(Finding.Code.LEASES_STAGGERED);
  }
}
