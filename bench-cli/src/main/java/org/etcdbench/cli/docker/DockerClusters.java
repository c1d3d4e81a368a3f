package org.etcdbench.cli.docker;

import com.github.dockerjava.api.DockerClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.cpu.ContainerCpus;
import org.etcdbench.cluster.local.LocalAccess;
import org.etcdbench.cluster.local.PortTakenException;
import org.etcdbench.cluster.local.Ports;
import org.etcdbench.cluster.local.WorkDirectory;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.utility.ResourceReaper;

/**
 * Starts a fresh cluster in containers for every run. Members are named m1, m2, …, publish their
 * client ports on loopback, and share a private peer network. Closing a cluster removes its
 * containers; those of a killed process are removed by the next process.
 */
public final class DockerClusters implements ClusterProvider {
  private static final Logger log = LoggerFactory.getLogger(DockerClusters.class);

  /** Another process may bind a chosen port before the container does. */
  private static final int MAX_ATTEMPTS = 3;

  /** Ryuk, the Testcontainers reaper, is used only if this variable is explicitly false. */
  private static final String RYUK_DISABLED = "TESTCONTAINERS_RYUK_DISABLED";

  private final DockerSettings settings;
  private final Time time;
  private final Ports ports;
  private final Engine engine;
  private final String image;
  private final WorkDirectory work;
  private final LocalAccess access;
  private final ContainerCpus cpus;
  private final Ownership ownership;
  private final AtomicInteger attempts = new AtomicInteger();

  private DockerClusters(
      DockerSettings settings,
      Time time,
      Ports ports,
      Engine engine,
      String image,
      WorkDirectory work,
      LocalAccess access,
      ContainerCpus cpus) {
    this.settings = settings;
    this.time = time;
    this.ports = ports;
    this.engine = engine;
    this.image = image;
    this.work = work;
    this.access = access;
    this.cpus = cpus;
    this.ownership = Ownership.of(work.path());
  }

  /**
   * Connects to the engine, removes the containers of killed processes and pulls the image if
   * needed.
   *
   * @param environment may select the engine with DOCKER_HOST
   * @param progress receives a line for each slow step
   * @throws ClusterException if the engine or the image is unavailable
   * @throws IllegalArgumentException if the requested CPU limits cannot be applied
   */
  public static DockerClusters prepare(
      DockerSettings settings,
      Map<String, String> environment,
      Time time,
      Consumer<String> progress)
      throws ClusterException, InterruptedException {
    return prepare(settings, environment, time, progress, Ports.FREE);
  }

  static DockerClusters prepare(
      DockerSettings settings,
      Map<String, String> environment,
      Time time,
      Consumer<String> progress,
      Ports ports)
      throws ClusterException, InterruptedException {
    Engine engine = Engine.connect(environment);
    boolean ready = false;
    try {
      ContainerCpus cpus = ContainerCpus.of(settings.demand(), engine.limitsCpus());
      if (settings.cpus() != CpuShare.Rule.SHARED) {
        progress.accept(cpus.memberCpus().sentence());
      }
      WorkDirectory work = workDirectory(settings.workRoot(), engine.client());
      try {
        String image = new Images(engine.client(), progress).require(settings.image());
        LocalAccess access = LocalAccess.of(settings.secured(), MemberSpec.names(), time);
        DockerClusters clusters =
            new DockerClusters(settings, time, ports, engine, image, work, access, cpus);
        clusters.registerWithRyukIfEnabled(environment);
        ready = true;
        return clusters;
      } finally {
        if (!ready) {
          work.close();
        }
      }
    } finally {
      if (!ready) {
        engine.close();
      }
    }
  }

  private static WorkDirectory workDirectory(Path root, DockerClient client)
      throws ClusterException {
    try {
      return WorkDirectory.create(root, directory -> removeOrphans(directory, client));
    } catch (IOException e) {
      throw new ClusterException("cannot use the directory " + root + ": " + e.getMessage(), e);
    }
  }

  private static void removeOrphans(Path directory, DockerClient client) throws IOException {
    try {
      Ownership.of(directory).removeAll(client);
    } catch (ClusterException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void registerWithRyukIfEnabled(Map<String, String> environment) throws ClusterException {
    if (!"false".equalsIgnoreCase(environment.get(RYUK_DISABLED))) {
      return;
    }
    try {
      ResourceReaper.instance().registerLabelsFilterForCleanup(ownership.labels());
    } catch (RuntimeException e) {
      throw new ClusterException(
          "cannot start Ryuk, the Testcontainers cleanup container: "
              + EngineFailures.message(e)
              + "; etcd-bench does not need Ryuk, so you can remove the setting "
              + RYUK_DISABLED
              + "=false",
          e);
    }
  }

  @Override
  public String describe() {
    return "containers of "
        + engine.version()
        + ", ports published on loopback"
        + access.describe();
  }

  @Override
  public Optional<ClusterKind> kind() {
    return Optional.of(access.kind(ClusterKind.Site.DOCKER));
  }

  @Override
  public String etcdOrigin() {
    return "image " + settings.image().name() + ", " + image;
  }

  @Override
  public Optional<String> imageId() {
    return Optional.of(image);
  }

  @Override
  public String dataFileSystem() {
    return engine.volumeFileSystem();
  }

  @Override
  public Optional<MemberCpus> memberCpus() {
    return Optional.of(cpus.memberCpus());
  }

  @Override
  public Cluster open(int members, String name) throws ClusterException, InterruptedException {
    return start(members, cpus);
  }

  @Override
  public Cluster openUnlimited(int members, String name)
      throws ClusterException, InterruptedException {
    return start(members, ContainerCpus.of(CpuShare.Rule.SHARED, members, false));
  }

  private Cluster start(int members, ContainerCpus limits)
      throws ClusterException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      // run names may contain characters that Docker does not allow
      String unique = work.path().getFileName() + "-" + attempts.incrementAndGet();
      try {
        return new DockerStart(
                engine.client(),
                settings,
                image,
                access,
                limits,
                time,
                work.path().resolve(unique),
                ownership.ofCluster(unique),
                ports.pick(members))
            .start();
      } catch (PortTakenException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      } catch (IOException e) {
        throw new ClusterException(
            "cannot start " + members + " members in containers: " + e.getMessage(), e);
      }
    }
  }

  @Override
  public void close() {
    try {
      access.forget();
    } catch (IOException e) {
      log.warn("cannot delete an obsolete password file: {}", e.getMessage());
    }
    try {
      ownership.removeAll(engine.client());
      work.close();
    } catch (ClusterException e) {
      // keep the directory, so that the next process retries the cleanup
      log.warn("{}", e.getMessage());
    } finally {
      engine.close();
    }
  }
}
