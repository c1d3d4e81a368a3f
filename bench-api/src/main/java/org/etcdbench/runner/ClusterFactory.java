package org.etcdbench.runner;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.DatabaseImages;
import org.etcdbench.cluster.GrowthAdvice;
import org.etcdbench.cluster.NoClusters;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.binary.PlannedBinary;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.cluster.local.DatabaseBuilder;
import org.etcdbench.cluster.local.DatabaseCache;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.cluster.ssh.SshClusters;
import org.etcdbench.cluster.ssh.SshMembers;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.result.derived.MemberSetups;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.PeerDelay;
import org.jspecify.annotations.Nullable;

/** Makes the cluster provider for each job of an experiment. */
final class ClusterFactory {

  /** The directory in a result that holds the certificates of its members. */
  static final String TLS = "tls";

  private static final String FAILED_LOGS = "members";

  private final RunOptions options;
  private final Optional<ExistingMembers> existing;
  private final Map<List<Object>, EtcdBinary> binaries = new HashMap<>();
  private @Nullable CpuLimits limits;
  private @Nullable SshClusters firstOnHosts;

  ClusterFactory(RunOptions options, Optional<ExistingMembers> existing) {
    this.options = options;
    this.existing = existing;
  }

  Optional<ExistingMembers> existing() {
    return existing;
  }

  /**
   * Providers share CPU limits and hosts, so each must be closed before those that were made
   * earlier.
   */
  ClusterProvider provider(Job job, ResultDestination result, RunnerListener listener)
      throws ClusterException, InterruptedException {
    Plan plan = job.plan();
    if (existing.isPresent()) {
      GrowthAdvice advice = LargestTotal.of(job.writes(), options.invocation());
      return existing.get().provider(job, result.id(), advice, listener);
    }
    if (plan.drivers().contains(DriverKind.LOOPBACK)) {
      return new NoClusters();
    }
    Path failedLogs = result.directory().resolve(FAILED_LOGS);
    if (job.site() instanceof Site.Containers containers) {
      return containers
          .factory()
          .prepare(
              plan, failedLogs, security(plan, containers.security(), result), listener::progress);
    }
    if (job.site() instanceof Site.Hosts hosts) {
      return onHosts(job, hosts, members(plan, hosts, result, listener), listener);
    }
    return local(job, (Site.Local) job.site(), result, listener);
  }

  private LocalClusters local(
      Job job, Site.Local local, ResultDestination result, RunnerListener listener)
      throws ClusterException, InterruptedException {
    Plan plan = job.plan();
    if (!plan.machine().whatIf().syncDelay().none()) {
      requireSyncDelay();
    }
    EtcdBinary etcd = binary(local.etcd(), plan, listener::progress);
    PeerDelay delay = plan.machine().peerDelay();
    if (!delay.none()) {
      listener.progress(
          "Peer delay is enabled: "
              + delay.label()
              + " added to each round trip between members, using a relay between their peer ports");
    }
    Optional<Boolean> withoutSyncs = extraRunsWithoutSyncs(job, etcd);
    LocalClusters clusters =
        LocalClusters.prepare(
            new LocalSettings(
                etcd.path(),
                etcd.origin(),
                plan.etcdArgs(),
                local.etcd().workRoot(options.environment()),
                result.directory().resolve(FAILED_LOGS),
                security(plan, local.security(), result),
                plan.machine(),
                plan.etcdEnv()),
            limits(job, listener),
            options.time());
    LocalClusters provider =
        HostPlanner.events(plan).anyMatch(event -> event.action() == Action.STALL)
            ? clusters.allowingStalls()
            : clusters;
    withoutSyncs.ifPresent(provider::setOneCpuWithoutSyncs);
    return provider;
  }

  /**
   * Whether the extra runs on one CPU must do without syncs; empty if the disk's speed decides.
   * Syncs change an estimate, so all runs of a result need the same choice.
   */
  private Optional<Boolean> extraRunsWithoutSyncs(Job job, EtcdBinary etcd) {
    if (etcd.alwaysSyncs()) {
      return Optional.of(false);
    }
    return job.resumed()
        .map(resumed -> resumed.stored().environment())
        .or(() -> Fork.of(options.environment()).flatMap(Fork::earlierEnvironment))
        .map(Environment::extraRunsWithoutSyncs);
  }

  /**
   * The databases that the members of a job start from; empty if they are filled through the API.
   */
  Optional<DatabaseImages> images(Job job, ResultDestination result, RunnerListener listener)
      throws ClusterException, InterruptedException {
    Optional<DatabaseCacheSettings> cache =
        DatabaseCacheSettings.of(job.site(), options.environment());
    if (cache.isEmpty() || job.plan().drivers().contains(DriverKind.LOOPBACK)) {
      return Optional.empty();
    }
    EtcdBinary etcd =
        binary(LocalEtcd.of(job.site()).orElseThrow(), job.plan(), listener::progress);
    return Optional.of(
        new DatabaseCache(
            cache.get().directory(),
            cache.get().limitBytes(),
            new DatabaseBuilder(etcd, result.directory().resolve(FAILED_LOGS), options.time()),
            listener::warning));
  }

  private SshMembers members(
      Plan plan, Site.Hosts hosts, ResultDestination result, RunnerListener listener)
      throws ClusterException, InterruptedException {
    List<EtcdBinary> upgrades = new ArrayList<>();
    for (DisturbEvent event : HostPlanner.events(plan).toList()) {
      if (event.action() == Action.UPGRADE) {
        // planning has already found and reported this binary
        upgrades.add(upgradeTarget(event.version(), line -> {}));
      }
    }
    return new SshMembers(
        binary(hosts.etcd(), plan, listener::progress),
        hosts.etcd().chosenByPath(options.environment()),
        upgrades,
        plan.etcdArgs(),
        security(plan, hosts.security(), result),
        result.directory().resolve(FAILED_LOGS),
        plan.etcdEnv());
  }

  private ClusterProvider onHosts(
      Job job, Site.Hosts hosts, SshMembers members, RunnerListener listener)
      throws ClusterException, InterruptedException {
    if (firstOnHosts != null) {
      return firstOnHosts.with(members);
    }
    SshClusters clusters =
        SshClusters.connect(
            hosts.ssh(),
            members,
            ResourceCheck.hostNeeds(job.plan()),
            Collections.min(job.plan().sizes()),
            new SshClusters.Context(
                options.environment(), options.time(), listener::progress, listener::warning));
    firstOnHosts = clusters;
    try {
      if (options.worker().isPresent()) {
        clusters.publishFor(WorkerCoordinator.runName(options.worker().get(), job));
      }
      return clusters;
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      clusters.close();
      throw e;
    }
  }

  /** Finds each binary once, because planning may need it before the provider does. */
  private EtcdBinary binary(LocalEtcd etcd, Plan plan, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    List<Object> key = List.of(etcd, plan.etcdVersion(), plan.compacts());
    EtcdBinary found = binaries.get(key);
    if (found == null) {
      found = etcd.find(plan.etcdVersion(), plan.compacts(), options.environment(), progress);
      binaries.put(key, found);
    }
    return found;
  }

  /** The binary that planning checks. A dry run does not fetch it. */
  PlannedBinary planned(LocalEtcd etcd, Plan plan, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    return options.dryRun()
        ? etcd.plan(plan.etcdVersion(), plan.compacts(), options.environment())
        : PlannedBinary.of(binary(etcd, plan, progress));
  }

  /** Like {@link #planned}, for an upgrade event. */
  PlannedBinary plannedUpgrade(String version, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    return options.dryRun()
        ? LocalEtcd.planUpgrade(version, options.environment())
        : PlannedBinary.of(upgradeTarget(version, progress));
  }

  /**
   * The file that a job's members run; empty if it is not on this machine. Hosts may get another
   * build of the same version, unless the user named the file.
   */
  Optional<EtcdBinary> ownBinary(Job job, RunnerListener listener)
      throws ClusterException, InterruptedException {
    Optional<LocalEtcd> etcd =
        LocalEtcd.of(job.site())
            .filter(
                one -> job.site() instanceof Site.Local || one.chosenByPath(options.environment()));
    return etcd.isEmpty() || job.plan().drivers().contains(DriverKind.LOOPBACK)
        ? Optional.empty()
        : Optional.of(binary(etcd.get(), job.plan(), listener::progress));
  }

  /** Who starts a job's members, and with what; empty if it has none. */
  Optional<MemberSetup> setup(Job job, ClusterProvider provider, RunnerListener listener)
      throws ClusterException, InterruptedException {
    Plan plan = job.plan();
    if (existing.isPresent() || plan.drivers().contains(DriverKind.LOOPBACK)) {
      return existing.map(members -> OwnClusters.setup(members, options));
    }
    if (job.site() instanceof Site.Containers containers) {
      Optional<String> chosen =
          provider.imageId().filter(id -> !containers.factory().imageIsNamed());
      return Optional.of(
          MemberSetups.of(plan.etcdArgs(), plan.etcdEnv(), chosen).orNamedBuild(provider::imageId));
    }
    LocalEtcd etcd = LocalEtcd.of(job.site()).orElseThrow();
    EtcdBinary binary = binary(etcd, plan, listener::progress);
    Optional<String> chosen = etcd.chosenBuild(binary, options.environment());
    MemberSetup setup =
        job.site() instanceof Site.Local
            ? MemberSetups.ofLocal(plan.etcdArgs(), plan.etcdEnv(), chosen)
            : MemberSetups.of(plan.etcdArgs(), plan.etcdEnv(), chosen);
    return Optional.of(setup.orNamedBuild(() -> LocalEtcd.build(binary)));
  }

  /** The binary that an upgrade event installs, whatever binary the members start with. */
  private EtcdBinary upgradeTarget(String version, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    return LocalEtcd.upgradeTarget(version, options.environment(), progress);
  }

  private static @Nullable LocalSecurity security(
      Plan plan, EtcdSecurity asked, ResultDestination result) {
    boolean tls = asked.tls() || plan.security().tls();
    boolean auth = asked.auth() || plan.security().auth();
    return tls || auth ? new LocalSecurity(tls, auth, result.directory().resolve(TLS)) : null;
  }

  private CpuLimits limits(Job job, RunnerListener listener) throws InterruptedException {
    if (limits != null) {
      return new BorrowedLimits(limits);
    }
    try {
      CpuLimits prepared = CpuLimits.prepare(job.cpuDemand(), options.time());
      if (job.sideBySide() || job.plan().machine().cpus() != CpuShare.Rule.SHARED) {
        listener.progress(prepared.memberCpus().sentence());
      }
      limits = prepared;
      return prepared;
    } catch (IllegalArgumentException e) {
      throw RunRefusedException.because(e);
    }
  }

  /** Refuses a plan whose members' disks cannot be stalled. */
  void requireStalls(Plan plan, Site site) throws InterruptedException {
    if (!(site instanceof Site.Local)) {
      throw new RunRefusedException(
          "only the disks of local members can be stalled; remove the stall, or use --cluster local");
    }
    if (!plan.machine().whatIf().syncDelay().none()) {
      throw new RunRefusedException(
          "a stall cannot be combined with sync-delay, because both trace the member; set -p sync-delay=0ms");
    }
    try {
      LocalClusters.requireStalls(options.environment(), options.time());
    } catch (ClusterException e) {
      throw RunRefusedException.because(e);
    }
  }

  private void requireSyncDelay() throws InterruptedException {
    try {
      LocalClusters.requireSyncDelay(options.environment());
    } catch (ClusterException e) {
      throw RunRefusedException.because(e);
    }
  }
}
