package org.etcdbench.cli;

import java.nio.file.Path;
import java.util.function.Consumer;
import org.etcdbench.cli.docker.DockerClusters;
import org.etcdbench.cli.docker.DockerSettings;
import org.etcdbench.cli.docker.EtcdImage;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.cluster.NoClusters;
import org.etcdbench.core.cluster.binary.EtcdBinaries;
import org.etcdbench.core.cluster.binary.EtcdBinary;
import org.etcdbench.core.cluster.binary.VersionPrefix;
import org.etcdbench.core.cluster.cpu.CpuLimits;
import org.etcdbench.core.cluster.existing.ExistingClusters;
import org.etcdbench.core.cluster.existing.ExistingSettings;
import org.etcdbench.core.cluster.existing.RunPrefix;
import org.etcdbench.core.cluster.local.LocalClusters;
import org.etcdbench.core.cluster.local.LocalSecurity;
import org.etcdbench.core.cluster.local.LocalSettings;
import org.etcdbench.core.observe.metrics.FactsFromMetrics;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.Growth;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.PeerDelay;
import org.jspecify.annotations.Nullable;

/** Makes the provider that the options ask for. */
final class Clusters {
  /** The directory of a result that has the certificates of its members. */
  static final String TLS = "tls";

  private final Surroundings surroundings;
  private final ClusterOptions options;
  private final Consumer<String> progress;
  private @Nullable CpuLimits limits;

  Clusters(Surroundings surroundings, ClusterOptions options, Consumer<String> progress) {
    this.surroundings = surroundings;
    this.options = options;
    this.progress = progress;
  }

  ClusterProvider provider(Plan plan, ResultStore store)
      throws ClusterException, InterruptedException {
    return provider(plan, store, options.etcd());
  }

  /**
   * One of several whose members take turns, so that they may have the same CPUs.
   *
   * @param etcd that its members run
   * @return to be closed before those that were made before it
   */
  ClusterProvider provider(Plan plan, ResultStore store, EtcdOptions etcd)
      throws ClusterException, InterruptedException {
    if (plan.drivers().contains(DriverKind.LOOPBACK)) {
      return new NoClusters();
    }
    if (options.existing()) {
      return existing(plan, store);
    }
    return options.docker() ? docker(plan, store, etcd) : local(plan, store, etcd);
  }

  private ExistingClusters existing(Plan plan, ResultStore store) {
    ExistingSettings settings =
        new ExistingSettings(
            options.urls(),
            prefixOf(store),
            options.keep(),
            options.safety().allowed(),
            options.safety().hashUpToBytes(),
            Growth.of(plan).bytes(),
            version(plan));
    Access access = options.access(surroundings);
    if (!options.keep()) {
      surroundings.leftovers().mayBe(keysOf(settings));
    }
    FactsFromMetrics facts =
        new FactsFromMetrics(
            access,
            surroundings.time(),
            member -> plan.observe().urlOf(member.member(), settings.urls().indexOf(member.uri())));
    return new ExistingClusters(
        settings, access, facts, surroundings.time(), options.leftovers().check(progress));
  }

  private static VersionPrefix version(Plan plan) {
    try {
      return VersionPrefix.parse(plan.etcdVersion());
    } catch (IllegalArgumentException e) {
      throw new UsageException("etcd.version: " + e.getMessage());
    }
  }

  private static String keysOf(ExistingSettings settings) {
    return "keys may be left under "
        + settings.prefix()
        + "; remove them with the following, and your authentication options: "
        + new RunPrefix(settings.prefix()).deletion(settings.urls());
  }

  /** Two machines may begin in the same second; process and clock tell them apart. */
  private String prefixOf(ResultStore store) {
    long mark = ProcessHandle.current().pid() * 31 ^ surroundings.time().nanoTime();
    return RunPrefix.runId(store.id(), Long.hashCode(mark), options.keep());
  }

  private @Nullable LocalSecurity security(Plan plan, ResultStore store) {
    boolean tls = options.tls() || plan.security().tls();
    boolean auth = options.auth() || plan.security().auth();
    return tls || auth ? new LocalSecurity(tls, auth, store.directory().resolve(TLS)) : null;
  }

  private ClusterProvider docker(Plan plan, ResultStore store, EtcdOptions etcd)
      throws ClusterException, InterruptedException {
    if (Clusters.class.getResource("/org/testcontainers/Testcontainers.class") == null) {
      throw new UsageException(
          "--cluster docker needs the module for containers: unpack etcd-bench-"
              + Version.text()
              + "-containers.tar.gz where you unpacked etcd-bench, or install the package etcd-bench-containers");
    }
    Path cache = EtcdBinaries.defaultCacheDir(surroundings.environment());
    try {
      String version = etcd.etcdVersion().orElse(plan.etcdVersion());
      EtcdImage image =
          options.image().map(EtcdImage::new).orElseGet(() -> EtcdImage.ofVersion(version));
      progress.accept("etcd of image " + image.name());
      return DockerClusters.prepare(
          new DockerSettings(
              image,
              plan.etcdArgs(),
              cache.resolve("docker"),
              store.directory().resolve("members"),
              security(plan, store),
              options.image().isPresent() ? version(plan) : VersionPrefix.ANY,
              plan.machine().cpus(),
              largest(plan)),
          surroundings.environment(),
          surroundings.time(),
          progress);
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private static int largest(Plan plan) {
    return plan.sizes().stream().max(Integer::compare).orElseThrow();
  }

  private CpuLimits lentLimits(Plan plan) throws InterruptedException {
    if (limits != null) {
      return new BorrowedLimits(limits);
    }
    CpuLimits prepared = cpuLimits(plan);
    limits = prepared;
    return prepared;
  }

  /** Says first what members get: it decides what the figures mean. */
  private CpuLimits cpuLimits(Plan plan) throws InterruptedException {
    try {
      CpuLimits found =
          CpuLimits.prepare(plan.machine().cpus(), largest(plan), surroundings.time());
      if (plan.machine().cpus() != CpuShare.Rule.SHARED) {
        progress.accept(found.memberCpus().sentence());
      }
      return found;
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private LocalClusters local(Plan plan, ResultStore store, EtcdOptions options)
      throws ClusterException, InterruptedException {
    LocalEtcd local = new LocalEtcd(surroundings, options);
    EtcdBinary etcd = local.find(plan.etcdVersion(), progress);
    PeerDelay delay = plan.machine().peerDelay();
    if (!delay.none()) {
      progress.accept(
          "Members are kept apart: "
              + delay.label()
              + " more from one to another and back, by a relay between their ports");
    }
    CpuLimits lent = lentLimits(plan);
    return LocalClusters.prepare(
        new LocalSettings(
            etcd.path(),
            etcd.origin(),
            plan.etcdArgs(),
            local.workRoot(),
            store.directory().resolve("members"),
            security(plan, store),
            plan.machine()),
        lent,
        surroundings.time());
  }
}
