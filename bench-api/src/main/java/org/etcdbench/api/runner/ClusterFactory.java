package org.etcdbench.api.runner;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.cluster.NoClusters;
import org.etcdbench.core.cluster.binary.EtcdBinary;
import org.etcdbench.core.cluster.cpu.CpuLimits;
import org.etcdbench.core.cluster.local.LocalClusters;
import org.etcdbench.core.cluster.local.LocalSecurity;
import org.etcdbench.core.cluster.local.LocalSettings;
import org.etcdbench.core.run.EtcdSecurity;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.PeerDelay;
import org.jspecify.annotations.Nullable;

/** Makes the cluster provider for each job of an experiment. */
final class ClusterFactory {

  /** The directory in a result that holds the certificates of its members. */
  static final String TLS = "tls";

  private final RunOptions options;
  private final Optional<ExistingMembers> existing;
  private final Map<List<Object>, EtcdBinary> binaries = new HashMap<>();
  private @Nullable CpuLimits limits;

  ClusterFactory(RunOptions options, Optional<ExistingMembers> existing) {
    this.options = options;
    this.existing = existing;
  }

  Optional<ExistingMembers> existing() {
    return existing;
  }

  /** Providers share CPU limits, so each must be closed before those that were made earlier. */
  ClusterProvider provider(Job job, ResultDestination result, RunnerListener listener)
      throws ClusterException, InterruptedException {
    Plan plan = job.plan();
    if (existing.isPresent()) {
      return existing.get().provider(job, result.id(), listener);
    }
    if (plan.drivers().contains(DriverKind.LOOPBACK)) {
      return new NoClusters();
    }
    Path failedLogs = result.directory().resolve("members");
    if (job.site() instanceof Site.Containers containers) {
      return containers
          .factory()
          .prepare(
              plan, failedLogs, security(plan, containers.security(), result), listener::progress);
    }
    Site.Local local = (Site.Local) job.site();
    EtcdBinary etcd = binary(local.etcd(), plan.etcdVersion(), listener::progress);
    PeerDelay delay = plan.machine().peerDelay();
    if (!delay.none()) {
      listener.progress(
          "Peer delay is enabled: "
              + delay.label()
              + " added to each round trip between members, using a relay between their peer ports");
    }
    return LocalClusters.prepare(
        new LocalSettings(
            etcd.path(),
            etcd.origin(),
            plan.etcdArgs(),
            local.etcd().workRoot(options.environment()),
            failedLogs,
            security(plan, local.security(), result),
            plan.machine()),
        limits(plan, listener),
        options.time());
  }

  /** Finds each binary once, because planning may need it before the provider does. */
  EtcdBinary binary(LocalEtcd etcd, String version, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    EtcdBinary found = binaries.get(List.of(etcd, version));
    if (found == null) {
      found = etcd.find(version, options.environment(), progress);
      binaries.put(List.of(etcd, version), found);
    }
    return found;
  }

  /** The binary that an upgrade event installs, whatever binary the members start with. */
  EtcdBinary upgradeTarget(String version, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    return LocalEtcd.upgradeTarget(version, options.environment(), progress);
  }

  private static @Nullable LocalSecurity security(
      Plan plan, EtcdSecurity asked, ResultDestination result) {
    boolean tls = asked.tls() || plan.security().tls();
    boolean auth = asked.auth() || plan.security().auth();
    return tls || auth ? new LocalSecurity(tls, auth, result.directory().resolve(TLS)) : null;
  }

  private CpuLimits limits(Plan plan, RunnerListener listener) throws InterruptedException {
    if (limits != null) {
      return new BorrowedLimits(limits);
    }
    try {
      CpuLimits prepared = CpuLimits.prepare(DisturbPlanner.cpuDemand(plan), options.time());
      if (plan.machine().cpus() != CpuShare.Rule.SHARED) {
        listener.progress(prepared.memberCpus().sentence());
      }
      limits = prepared;
      return prepared;
    } catch (IllegalArgumentException e) {
      throw RunRefusedException.because(e);
    }
  }
}
