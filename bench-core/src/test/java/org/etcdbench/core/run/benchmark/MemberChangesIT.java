package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.etcdbench.cluster.metrics.Scraper;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.observe.RunObserver;
import org.etcdbench.core.observe.RunObserver.Observed;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.run.checks.MemberChecks;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Detects restarts and leader changes from metrics alone. */
@SystemTest
class MemberChangesIT {

  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  /** A member that keeps its ports and data across restarts. */
  private final class Restartable {
    private final String etcd;
    private final String client;
    private final String peer;

    Restartable(String version) throws IOException, InterruptedException {
      etcd = EtcdForTests.version(version).path().toString();
      client = "http://127.0.0.1:" + FreePorts.next();
      peer = "http://127.0.0.1:" + FreePorts.next();
    }

    Process start() throws IOException {
      return new ProcessBuilder(
              etcd,
              "--name=m1",
              "--data-dir=" + workRoot.resolve("data"),
              "--listen-client-urls=" + client,
              "--advertise-client-urls=" + client,
              "--listen-peer-urls=" + peer,
              "--initial-advertise-peer-urls=" + peer,
              "--initial-cluster=m1=" + peer)
          .redirectErrorStream(true)
          .redirectOutput(Files.createTempFile(workRoot, "etcd", ".log").toFile())
          .start();
    }
  }

  @Test
  void voidsARunInWhichAMemberWasKilledAndStartedAgain() throws Exception {
    Restartable member = new Restartable("3.5");
    MetricsTarget target = new MetricsTarget("m1", URI.create(member.client + "/metrics"), null);
    Scraper scraper = new Scraper(Time.SYSTEM, List.of(target), Access.OPEN.tls().sslContext());
    Process first = member.start();
    try {
      Await.until("its metrics", scraper::scrape);
      assertThat(MemberChecks.of(scraper.metrics(), List.of())).isEmpty();
    } finally {
      end(first);
    }
    assertThat(scraper.scrape()).isFalse();
    Process second = member.start();
    try {
      Await.until("its metrics", scraper::scrape);
    } finally {
      end(second);
    }

    assertThat(MemberChecks.of(scraper.metrics(), List.of()))
        .extracting(Finding::code)
        .containsExactly(Code.MEMBER_RESTARTED);
  }

  private static void end(Process process) throws InterruptedException {
    process.destroyForcibly();
    assertThat(process.waitFor(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void voidsARunInWhichAnotherMemberCameToLead() throws Exception {
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.version("3.5"), workRoot), Time.SYSTEM);
        Cluster cluster = clusters.open(3, "paused")) {
      List<MetricsTarget> targets = new ArrayList<>();
      cluster.metricsUrls().forEach((name, url) -> targets.add(new MetricsTarget(name, url, null)));
      String leader = cluster.control().leadership().leader();
      RunObserver observer =
          RunObserver.start(
              targets, Access.OPEN.tls().sslContext(), Map.of(), Map.of(), Time.SYSTEM);
      ProcessHandle process = EtcdProcesses.member(workRoot, leader);
      EtcdProcesses.pause(process);
      try {
        RawEtcd.awaitAnotherLeader(cluster.endpoints(), leader);
      } finally {
        EtcdProcesses.resume(process);
      }
      Observed observed = observer.end();

      assertThat(observed.members()).noneMatch(MemberMetrics::restarted);
      assertThat(observed.members()).noneMatch(m -> m.member().equals(leader) && m.leader());
      assertThat(MemberChecks.of(observed.members(), List.of()))
          .singleElement()
          .satisfies(
              finding -> {
                assertThat(finding.code()).isEqualTo(Code.LEADER_CHANGED);
                assertThat(finding.message()).contains("etcd_server_leader_changes_seen_total");
              });
    }
  }
}
