package org.etcdbench.diagnose.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.SlowLink;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that is slow to connect or to respond is reported as slow, not as unreachable. */
@SystemTest
class SlowMemberIT {
  private static final Duration SLOW = Duration.ofMillis(2200);

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path workRoot;

  private LocalClusters clusters;
  private Cluster cluster;
  private SlowLink link;

  @BeforeEach
  void startASecuredMember() throws Exception {
    LocalSecurity security = new LocalSecurity(true, true, workRoot.resolve("tls"));
    clusters =
        LocalClusters.prepare(
            EtcdForTests.secured(EtcdForTests.any(), workRoot, security), Time.SYSTEM);
    cluster = clusters.open(1, "slow");
    link = SlowLink.to(cluster.endpoints().get(0).uri());
  }

  @AfterEach
  void stopIt() throws Exception {
    link.close();
    cluster.close();
    clusters.close();
  }

  private List<Check> preflight() throws InterruptedException {
    return new ClusterChecks(
            List.of(link.url()), cluster.access(), Time.SYSTEM, ClusterChecksIT.DEFAULTS)
        .run(Duration.ZERO, 10, progress -> {});
  }

  @Test
  void warnsOfAMemberThatIsSlowToConnectAndPassesItsOtherChecks() throws Exception {
    link.delayConnections(SLOW);

    List<Check> checks = preflight();

    assertThat(checks).filteredOn(check -> check.verdict() == Verdict.FAIL).isEmpty();
    assertThat(checks)
        .filteredOn(check -> check.topic() == Topic.ROUND_TRIP)
        .singleElement()
        .satisfies(check -> assertThat(check.verdict()).isEqualTo(Verdict.WARN))
        .satisfies(
            check -> assertThat(check.found()).containsPattern("; connecting took [\\d.]+ s$"));
    assertThat(checks)
        .filteredOn(check -> check.verdict() == Verdict.PASS)
        .extracting(Check::topic)
        .contains(Topic.HEALTH, Topic.PERMISSION, Topic.QUOTA, Topic.MEMBER_FILES, Topic.CLOCK);
  }
}
