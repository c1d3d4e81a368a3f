package org.etcdbench.runner;

import com.google.common.io.Closer;
import java.io.Closeable;
import java.nio.file.Files;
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
import org.etcdbench.cluster.NoClusters;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.binary.PlannedBinary;
import org.etcdbench.cluster.cpu.CoreShortage;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.cluster.local.DatabaseBuilder;
import org.etcdbench.cluster.local.DatabaseCache;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.cluster.local.LocalSecurity;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.cluster.ssh.SshClusters;
import org.etcdbench.cluster.ssh.SshMembers;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.result.derived.MemberSetups;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.PeerDelay;
import org.jspecify.annotations.Nullable;

/** Makes the cluster provider and the session for each job of an experiment. */
final class ClusterFactory {

  /** The directory in a result that holds the certificates of its members. */
  static final String TLS = "tls";

  private static final String FAILED_LOGS = "members";

  private final RunOptions options;
  private final Optional<ExistingMembers> existing;
  private final boolean anySideCompacts;
  private final Map<List<Object>, EtcdBinary> binaries = new HashMap<>();
  private @Nullable CpuLimits limits;
  private @Nullable SshClusters firstOnHosts;

  /**
   * Creates the factory of one experiment.
   *
   * @param anySideCompacts whether it is a comparison in which some variant compacts
   */
  ClusterFactory(RunOptions options, Optional<ExistingMembers> existing, boolean anySideCompacts) {
    this.anySideCompacts = anySideCompacts;
    this.options = options;
    this.existing = existing;
  }

  Optional<ExistingMembers> existing() {
    return existing;
  }

  /** Opens a single-process session that reports no runs. The closer releases its resources. */
  Session open(Job job, ResultDestination to, RunnerListener listener, Closer closer)
      throws ClusterException, InterruptedException {
    ClusterProvider provider = provider(job, to, listener);
    closer.register((Closeable) provider::close);
    provider
        .memberCpus()
        .flatMap(cpus -> SweepQuota.of(job.plan(), cpus))
        .ifPresent(listener::warning);
    Optional<DatabaseImages> images = images(job, to, listener);
    images.ifPresent(cache -> closer.register((Closeable) cache::close));
    return new Session(
        to.id(),
        provider,
        ToolBuild.versionWithCommit(),
        options.time(),
        new RunListener() {},
        test -> options.ownTests().orElseThrow().driver(test),
        Optional.empty(),
        images,
        Map.of(),
        Optional.of(to.directory()).filter(Files::isDirectory));
  }

  /**
   * Providers share CPU limits and hosts, so each must be closed before those that were made
   * earlier.
   */
  ClusterProvider provider(Job job, ResultDestination result, RunnerListener listener)
      throws ClusterException, InterruptedException {
    Plan plan = job.plan();
    return switch (job.where()) {
      case NONE -> new NoClusters();
      case EXISTING ->
          existing
              .orElseThrow()
              .provider(
                  job,
                  result.id(),
                  OwnClusters.setup(existing.orElseThrow(), options).startedByTool(),
                  LargestTotal.of(job.writes(), options.invocation()),
                  listener);
      case DOCKER ->
          ((Site.Containers) job.site())
              .factory()
              .prepare(
                  plan,
                  compacts(plan),
                  result.directory().resolve(FAILED_LOGS),
                  security(job, result),
                  listener::progress);
      case SSH -> onHosts(job, (Site.Hosts) job.site(), members(job, result, listener), listener);
      case LOCAL -> local(job, result, listener);
    };
  }

  private LocalClusters local(Job job, ResultDestination result, RunnerListener listener)
      throws ClusterException, InterruptedException {
    Plan plan = job.plan();
    if (!plan.machine().whatIf().syncDelay().none()) {
      RunRefusedException.unless(() -> LocalClusters.requireSyncDelay(options.environment()));
    }
    EtcdBinary etcd = binary(job, listener);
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
                etcd(job).workRoot(options.environment()),
                result.directory().resolve(FAILED_LOGS),
                security(job, result),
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
  private Optional<DatabaseImages> images(
      Job job, ResultDestination result, RunnerListener listener)
      throws ClusterException, InterruptedException {
    Optional<DatabaseCacheSettings> cache =
        DatabaseCacheSettings.of(job.site(), options.environment());
    if (cache.isEmpty() || !job.startsMembers()) {
      return Optional.empty();
    }
    EtcdBinary etcd = binary(job, listener);
    return Optional.of(
        new DatabaseCache(
            cache.get().directory(),
            cache.get().limitBytes(),
            new DatabaseBuilder(etcd, result.directory().resolve(FAILED_LOGS), options.time()),
            listener::warning));
  }

  private SshMembers members(Job job, ResultDestination result, RunnerListener listener)
      throws ClusterException, InterruptedException {
    Plan plan = job.plan();
    List<EtcdBinary> upgrades = new ArrayList<>();
    for (String version : HostPlanner.upgrades(plan)) {
      // planning has already found and reported this binary
      upgrades.add(LocalEtcd.upgradeTarget(version, options.environment(), line -> {}));
    }
    return new SshMembers(
        binary(job, listener),
        etcd(job).chosenByPath(options.environment()),
        upgrades,
        plan.etcdArgs(),
        security(job, result),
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

  /** The etcd of a job whose members are processes. */
  private static LocalEtcd etcd(Job job) {
    return job.site().processEtcd().orElseThrow();
  }

  private EtcdBinary binary(Job job, RunnerListener listener)
      throws ClusterException, InterruptedException {
    return binary(etcd(job), job.plan(), listener::progress);
  }

  /**
   * Whether a plan gets an etcd without the compaction bug. All sides of a comparison do if one
   * does, or they would also differ in their version.
   */
  boolean compacts(Plan plan) {
    return anySideCompacts || plan.compacts();
  }

  /** Finds each binary once, because planning may need it before the provider does. */
  private EtcdBinary binary(LocalEtcd etcd, Plan plan, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    List<Object> key = List.of(etcd, plan.etcdVersion(), compacts(plan));
    EtcdBinary found = binaries.get(key);
    if (found == null) {
      found = etcd.find(plan.etcdVersion(), compacts(plan), options.environment(), progress);
      binaries.put(key, found);
    }
    return found;
  }

  /** The binary that planning checks. A dry run does not fetch it. */
  PlannedBinary planned(LocalEtcd etcd, Plan plan, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    return options.dryRun()
        ? etcd.plan(plan.etcdVersion(), compacts(plan), options.environment())
        : PlannedBinary.of(binary(etcd, plan, progress));
  }

  /** Like {@link #planned}, for an upgrade event. */
  PlannedBinary plannedUpgrade(String version, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    return options.dryRun()
        ? LocalEtcd.planUpgrade(version, options.environment())
        : PlannedBinary.of(LocalEtcd.upgradeTarget(version, options.environment(), progress));
  }

  /**
   * The file that a job's members run; empty if it is not on this machine. Hosts may get another
   * build of the same version, unless the user named the file.
   */
  Optional<EtcdBinary> ownBinary(Job job, RunnerListener listener)
      throws ClusterException, InterruptedException {
    boolean here =
        switch (job.where()) {
          case LOCAL -> true;
          case SSH -> etcd(job).chosenByPath(options.environment());
          case DOCKER, EXISTING, NONE -> false;
        };
    return here ? Optional.of(binary(job, listener)) : Optional.empty();
  }

  /** Who starts a job's members, and with what; empty if it has none. */
  Optional<MemberSetup> setup(Job job, ClusterProvider provider, RunnerListener listener)
      throws ClusterException, InterruptedException {
    Plan plan = job.plan();
    if (!job.startsMembers()) {
      return existing.map(members -> OwnClusters.setup(members, options));
    }
    if (job.site() instanceof Site.Containers containers) {
      Optional<String> chosen =
          provider.imageId().filter(id -> !containers.factory().imageIsNamed());
      return Optional.of(
          MemberSetups.of(plan.etcdArgs(), plan.etcdEnv(), chosen).orNamedBuild(provider::imageId));
    }
    EtcdBinary binary = binary(job, listener);
    Optional<String> chosen = etcd(job).chosenBuild(binary, options.environment());
    MemberSetup setup =
        job.site().localProcesses()
            ? MemberSetups.ofLocal(plan.etcdArgs(), plan.etcdEnv(), chosen)
            : MemberSetups.of(plan.etcdArgs(), plan.etcdEnv(), chosen);
    return Optional.of(setup.orNamedBuild(() -> LocalEtcd.build(binary)));
  }

  private static @Nullable LocalSecurity security(Job job, ResultDestination result) {
    boolean tls = job.site().security().tls() || job.plan().security().tls();
    boolean auth = job.site().security().auth() || job.plan().security().auth();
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
      prepared.shortage().map(CoreShortage::sentence).ifPresent(listener::warning);
      limits = prepared;
      return prepared;
    } catch (IllegalArgumentException e) {
      throw RunRefusedException.because(e);
    }
  }

  /** Refuses a plan whose members' disks cannot be stalled. */
  void requireStalls(Plan plan, Site site) throws InterruptedException {
    if (!site.localProcesses()) {
      throw new RunRefusedException(
          "only the disks of local members can be stalled; remove the stall, or use --cluster local");
    }
    if (!plan.machine().whatIf().syncDelay().none()) {
      throw new RunRefusedException(
          "a stall cannot be combined with sync-delay, because both trace the member; set -p sync-delay=0ms");
    }
    RunRefusedException.unless(
        () -> LocalClusters.requireStalls(options.environment(), options.time()));
  }
}
