package org.etcdbench.cluster.local;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.ClusterRequest;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.cluster.relay.Relay;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.PeerDelayResult;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.WhatIf;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a fresh cluster on loopback for every run. Members are named m1, m2, … and exit with this
 * process, even if it is killed.
 */
public final class LocalClusters implements ClusterProvider {
  private static final Logger log = LoggerFactory.getLogger(LocalClusters.class);

  /** The delay between nearby members when the relay is needed only for distant ones. */
  private static final PeerDelay MIN_DELAY = new PeerDelay(Duration.ofNanos(2_000), Duration.ZERO);

  private final LocalSettings settings;
  private final WorkDirectory work;
  private final LocalAccess access;
  private final ClusterStarter starter;
  private @Nullable CpuLimits oneCpu;
  private @Nullable Boolean oneCpuWithoutSyncs;

  private LocalClusters(
      LocalSettings settings, WorkDirectory work, LocalAccess access, ClusterStarter starter) {
    this.settings = settings;
    this.work = work;
    this.access = access;
    this.starter = starter;
  }

  /**
   * Creates the provider and removes data left by killed invocations.
   *
   * @throws ClusterException if the work directory cannot be used
   */
  public static LocalClusters prepare(LocalSettings settings, Time time)
      throws ClusterException, InterruptedException {
    return prepare(settings, CpuLimits.NONE, time);
  }

  /**
   * Creates a provider that limits the members' CPUs.
   *
   * @param limits closed with the provider, or immediately if this method fails
   */
  public static LocalClusters prepare(LocalSettings settings, CpuLimits limits, Time time)
      throws ClusterException, InterruptedException {
    boolean prepared = false;
    try {
      LocalClusters clusters = prepare(settings, limits, time, Ports.FREE, DeathGuard.best());
      prepared = true;
      return clusters;
    } finally {
      if (!prepared) {
        limits.close();
      }
    }
  }

  static LocalClusters prepare(
      LocalSettings settings, CpuLimits limits, Time time, Ports ports, DeathGuard guard)
      throws ClusterException {
    LocalAccess access = LocalAccess.of(settings.secured(), List.of(), time);
    try {
      WorkDirectory work = WorkDirectory.create(settings.workRoot());
      PeerDelay delay = settings.machine().peerDelay();
      boolean distant = !settings.machine().whatIf().distance().none();
      Relay relay =
          delay.none() && !distant ? null : Relay.start(delay.none() ? MIN_DELAY : delay, time);
      return new LocalClusters(
          settings,
          work,
          access,
          new ClusterStarter(settings, access, time, ports, guard, limits, relay));
    } catch (IOException e) {
      throw new ClusterException(
          "cannot use the work directory "
              + settings.workRoot()
              + ": "
              + describe(e)
              + "; choose another with --work-dir or ETCD_BENCH_CACHE",
          e);
    }
  }

  /** Fails on a machine where the network between members cannot be cut. */
  public static void requireCutOff() throws ClusterException {
    SocketOwners.require(SocketOwners.PROC);
  }

  /** Fails on a machine where disk syncs cannot be delayed. */
  public static void requireSyncDelay(Map<String, String> environment)
      throws ClusterException, InterruptedException {
    SlowSyncs.require(environment);
  }

  /** Fails on a machine where a member's disk cannot be stalled. */
  public static void requireStalls(Map<String, String> environment, Time time)
      throws ClusterException, InterruptedException {
    new DiskStall(time, DeathGuard.best()).require(environment);
  }

  /** Returns a provider whose members can be stalled without root. Close only one of the two. */
  public LocalClusters allowingStalls() {
    return new LocalClusters(settings, work, access, starter.traceable());
  }

  @Override
  public WhatIf whatIf() {
    return settings.machine().whatIf();
  }

  @Override
  public String describe() {
    return "local members on loopback" + access.describe();
  }

  @Override
  public Optional<ClusterKind> kind() {
    return Optional.of(access.kind(ClusterKind.Site.LOCAL));
  }

  @Override
  public String etcdOrigin() {
    return settings.origin();
  }

  @Override
  public String dataFileSystem() {
    try {
      return Files.getFileStore(work.path()).type();
    } catch (IOException e) {
      return "";
    }
  }

  @Override
  public Optional<PeerDelayResult> peerDelay() {
    return Optional.ofNullable(starter.relay())
        .filter(relay -> !settings.machine().peerDelay().none())
        .map(this::reached);
  }

  private PeerDelayResult reached(Relay apart) {
    PeerDelay asked = settings.machine().peerDelay();
    OptionalDouble reachedNs = apart.reachedNs();
    return new PeerDelayResult(
        asked.roundTrip().toNanos() / NS_PER_MS,
        asked.jitter().toNanos() / NS_PER_MS,
        reachedNs.isPresent() ? reachedNs.getAsDouble() / NS_PER_MS : null,
        apart.cpuPct());
  }

  @Override
  public Optional<MemberCpus> memberCpus() {
    return Optional.of(starter.limits().memberCpus());
  }

  @Override
  public Cluster open(int members, String name) throws ClusterException, InterruptedException {
    return starter.start(work.path(), members, name);
  }

  @Override
  public Cluster openUnlimited(int members, String name)
      throws ClusterException, InterruptedException {
    return starter.unlimited().start(work.path(), members, name);
  }

  /**
   * On a slow disk, these members do not sync. They would otherwise serve so few writes that their
   * heartbeats dominate the CPU time per write, which overstates the cost of more members.
   */
  @Override
  public Optional<ClusterProvider> onOneCpu() throws InterruptedException {
    Optional<CpuLimits> cpu = oneCpu();
    if (cpu.isEmpty()) {
      return Optional.empty();
    }
    LocalSettings own = decideToSkipSyncs() ? settings.withoutSyncs() : settings;
    return Optional.of(new LocalClusters(own, work, access, starter.with(cpu.get()).with(own)));
  }

  /** Chosen once, so that all repetitions use the same CPU. */
  private synchronized Optional<CpuLimits> oneCpu() throws InterruptedException {
    if (oneCpu == null) {
      oneCpu = CpuLimits.oneCpu(starter.time()).orElse(null);
    }
    return Optional.ofNullable(oneCpu);
  }

  private synchronized void releaseOneCpu() {
    if (oneCpu != null) {
      oneCpu.close();
    }
  }

  /** Decided once, so that all repetitions use the same method. */
  private synchronized boolean decideToSkipSyncs() throws InterruptedException {
    if (oneCpuWithoutSyncs == null) {
      boolean leftToUs = !settings.withoutSyncs().equals(settings);
      oneCpuWithoutSyncs = leftToUs && DiskSpeed.isSlow(work.path(), starter.time());
    }
    return oneCpuWithoutSyncs;
  }

  /** Decides whether {@link #onOneCpu} turns off syncs, instead of timing the disk. */
  public synchronized void setOneCpuWithoutSyncs(boolean withoutSyncs) {
    oneCpuWithoutSyncs = withoutSyncs;
  }

  @Override
  public synchronized Optional<Boolean> oneCpuWithoutSyncs() {
    return Optional.ofNullable(oneCpuWithoutSyncs);
  }

  @Override
  public Cluster restore(ClusterRequest request, Path database)
      throws ClusterException, InterruptedException {
    return (request.unlimited() ? starter.unlimited() : starter)
        .start(
            work.path(),
            request.members(),
            request.name(),
            Optional.of(Restore.of(database, request.grows())));
  }

  /** A cluster of one member. */
  LocalCluster startAlone(String name) throws ClusterException, InterruptedException {
    return starter.start(work.path(), 1, name);
  }

  static String describe(IOException e) {
    return e.getClass().getSimpleName().replace("Exception", "") + ": " + e.getMessage();
  }

  @Override
  public void close() {
    try {
      access.forget();
    } catch (IOException e) {
      log.warn("cannot remove a password file that is no longer in use: {}", e.getMessage());
    }
    Relay relay = starter.relay();
    if (relay != null) {
      relay.close();
    }
    releaseOneCpu();
    starter.limits().close();
    work.close();
  }
}
