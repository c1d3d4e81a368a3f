package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.result.WatchLag;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stalled disks and lagging watches on real members. */
@SystemTest
class ProductionFaultsIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private CliRun disturb(String options) {
    return CliRun.run(
        "disturb failures -p rate=50 -p generator-warmup=0s --work-dir %s --out %s %s"
            .formatted(directory.resolve("work"), results(), options)
            .split(" "));
  }

  private Path results() {
    return directory.resolve("results");
  }

  private DisturbResult saved() throws IOException {
    return ResultStore.load(results().resolve("latest")).disturbed().orElseThrow();
  }

  private CliRun stallLeader(String version) throws InterruptedException {
    Components.program("strace");
    return disturb("--event stall-leader=16s@5s --etcd " + EtcdForTests.version(version).path());
  }

  @Test
  void aStalledLeaderWithTheKnownBugLosesRenewedLeases() throws Exception {
    stallLeader("3.4").endsWith(ExitCode.REGRESSION);

    assertThat(Objects.requireNonNull(saved().leases()).clean()).isFalse();
    assertThat(saved().audited().orElseThrow().clean()).isTrue();
  }

  @Test
  void aStalledLeaderWithTheFixOnlyFailsToRenewItsOwnLease() throws Exception {
    stallLeader("3.5").measures(results());

    assertThat(Objects.requireNonNull(saved().leases()).expired())
        .isNotEmpty()
        .noneMatch(LeaseAudit.Expiry::lost);
    assertThat(saved().steps().get(0).seen())
        .anyMatch(seen -> seen.kind() == DisturbStep.SeenChange.Kind.BECAME_LEADER);
  }

  @Test
  void aLaggingWatchReplaysItsBacklogOnTopOfAStoredDatabase() throws Exception {
    disturb("--event lagging-watch-m2=25000@5s -p db-size=32MiB --auth").measures(results());

    WatchLag watch = Objects.requireNonNull(saved().steps().get(0).watch());
    assertThat(watch.remainingRevisions()).isZero();
    assertThat(watch.seconds()).as("25 passes, at least 100 ms apart").isGreaterThan(2.4);
    assertThat(watch.during()).hasSize(2).allMatch(requests -> requests.ok() > 0);
    assertThat(watch.residentPeakBytes()).isPositive();
    assertThat(
            ResultStore.load(results().resolve("latest")).scenarios().get(0).verdict().findings())
        .noneMatch(finding -> finding.code() == Finding.Code.DB_SIZE_DIFFERS);
  }
}
