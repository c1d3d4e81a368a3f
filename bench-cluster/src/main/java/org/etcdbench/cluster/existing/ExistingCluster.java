package org.etcdbench.cluster.existing;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.AwaitsMembers;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.DeletesKeys;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.LateWrites;
import org.etcdbench.cluster.LeftBehindException;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.cluster.SharedHost;
import org.etcdbench.cluster.SharedHosts;
import org.etcdbench.cluster.connected.ConnectedCluster;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.access.Access;
import org.jspecify.annotations.Nullable;

/** One run's connection to an existing cluster. */
final class ExistingCluster extends ConnectedCluster implements AwaitsMembers, DeletesKeys {
  private final ExistingSettings settings;
  private final KeyCleanup cleanup;
  private final SpaceReclaimer reclaimer;
  private final Map<String, Long> limitsWithoutQuota;
  private final Map<String, Long> limitsWithFreePages;
  private Optional<RunLease> lease;
  private List<String> down = List.of();
  private boolean deletedEarly;
  private @Nullable ClusterException earlyFailure;

  ExistingCluster(
      ExistingSettings settings,
      List<Endpoint> endpoints,
      Access access,
      GrpcControlPlane control,
      Snapshots snapshots,
      Optional<RunLease> lease,
      KeyCleanup cleanup,
      SpaceReclaimer reclaimer,
      Map<String, Long> limitsWithoutQuota,
      Map<String, Long> limitsWithFreePages) {
    super(endpoints, access, control, snapshots);
    this.settings = settings;
    this.lease = lease;
    this.cleanup = cleanup;
    this.reclaimer = reclaimer;
    this.limitsWithoutQuota = Map.copyOf(limitsWithoutQuota);
    this.limitsWithFreePages = limitsWithFreePages;
  }

  @Override
  public int stopAtQuotaPct() {
    return QuotaLimits.stopPct(settings.allowed());
  }

  @Override
  public Map<String, Long> limitsWithoutQuota() {
    return limitsWithoutQuota;
  }

  @Override
  public Map<String, Long> limitsWithFreePages() {
    return limitsWithFreePages;
  }

  @Override
  public boolean startedByTool() {
    return settings.startedByTool();
  }

  @Override
  public boolean mayCompact() {
    return settings.allowed().contains(Allowance.COMPACT);
  }

  @Override
  public String keyPrefix() {
    return settings.prefix();
  }

  @Override
  public String probeKey() {
    return Objects.requireNonNullElseGet(settings.readOnlyKey(), super::probeKey);
  }

  @Override
  public Optional<SharedHost> sharedHost() {
    return SharedHosts.among(endpoints());
  }

  @Override
  public Map<String, String> gone() {
    return Map.of();
  }

  @Override
  public void keepLogs(Path directory) {
    // the logs of an existing cluster are not accessible
  }

  @Override
  public LateWrites lateWrites() {
    return control().keys().lateWrites();
  }

  @Override
  public void skipWaitFor(List<String> members) {
    down = List.copyOf(members);
    // a call on a closed link fails at once, and is then sent to the next member
    control().links().links().stream()
        .filter(link -> down.contains(link.endpoint().member()))
        .forEach(MemberLink::close);
  }

  @Override
  public void deleteKeysNow() throws InterruptedException {
    if (settings.readOnly() || settings.keepData() || deletedEarly) {
      return;
    }
    try {
      deleteKeys(true);
      releaseLease();
    } catch (ClusterException e) {
      // an interrupted RPC also throws ClusterException
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      earlyFailure = e;
    }
    deletedEarly = true;
  }

  private void deleteKeys(boolean hurry) throws ClusterException, InterruptedException {
    if (deletedEarly) {
      // a second wait for a stalled member would use up the time that is left for saving
      if (earlyFailure != null) {
        throw earlyFailure;
      }
      return;
    }
    // after Ctrl-C the command has 60 s, and leaving keys behind is worse than a burst of deletions
    control().keys().paceDeletions(!hurry);
    if (down.isEmpty()) {
      cleanup.run(hurry ? KeyCleanup.MAX_WAIT_AFTER_INTERRUPT : KeyCleanup.MAX_WAIT);
    } else {
      cleanup.runWithout(down);
    }
  }

  private void releaseLease() {
    lease.ifPresent(RunLease::close);
    lease = Optional.empty();
  }

  @Override
  public List<String> tidy(boolean hurry) throws ClusterException, InterruptedException {
    if (settings.readOnly()) {
      return List.of();
    }
    if (settings.keepData()) {
      return reclaimer.run(control()::compact);
    }
    try {
      deleteKeys(hurry);
    } catch (ClusterException e) {
      throw new LeftBehindException(
          leftBehind(e), e, down.isEmpty() ? tryReclaimSpace() : List.of());
    }
    return down.isEmpty() ? reclaimer.run(control()::compact) : List.of();
  }

  /** Reclaims space even after a failed deletion, when a full database needs it most. */
  private List<String> tryReclaimSpace() throws InterruptedException {
    try {
      return reclaimer.run(control()::compact);
    } catch (ClusterException e) {
      return List.of(String.valueOf(e.getMessage()));
    }
  }

  private String leftBehind(ClusterException reason) {
    RunPrefix prefix = new RunPrefix(settings.prefix());
    return "keys may remain under "
        + prefix.text()
        + " ("
        + reason.getMessage()
        + "); remove them with this command, adding your authentication options: "
        + prefix.deletion(settings.urls());
  }

  @Override
  public void close() throws ClusterException {
    releaseLease();
    super.close();
  }
}
