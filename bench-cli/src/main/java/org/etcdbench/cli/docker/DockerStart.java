package org.etcdbench.cli.docker;

import com.github.dockerjava.api.DockerClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.cpu.ContainerCpus;
import org.etcdbench.cluster.cpu.CpuQuotas;
import org.etcdbench.cluster.existing.Fitness;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalAccess;
import org.etcdbench.cluster.local.MemberLog;
import org.etcdbench.cluster.local.NotReadyException;
import org.etcdbench.cluster.local.PortTakenException;
import org.etcdbench.cluster.local.Readiness;
import org.etcdbench.cluster.local.WorkDirectory;
import org.etcdbench.cluster.metrics.FactsFromMetrics;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.time.Time;

/** One attempt to start a cluster. If any member fails, all containers are removed. */
final class DockerStart {
  /** Relative tolerance for CPU quotas, which the kernel rounds to microseconds. */
  private static final double ROUNDING = 0.01;

  private final DockerClient client;
  private final DockerSettings settings;
  private final String image;
  private final LocalAccess access;
  private final ContainerCpus cpus;
  private final Time time;
  private final Path directory;
  private final Ownership ownership;
  private final List<MemberSpec> specs;
  private final List<MemberContainer> started = new ArrayList<>();

  /**
   * Prepares the attempt.
   *
   * @param image the image ID
   * @param directory the work directory to create; its name must be unique on the engine
   * @param ports one loopback port per member
   */
  DockerStart(
      DockerClient client,
      DockerSettings settings,
      String image,
      LocalAccess access,
      ContainerCpus cpus,
      Time time,
      Path directory,
      Ownership ownership,
      List<Integer> ports) {
    this.client = client;
    this.settings = settings;
    this.image = image;
    this.access = access;
    this.cpus = cpus;
    this.time = time;
    this.directory = directory;
    this.ownership = ownership;
    this.specs =
        IntStream.rangeClosed(1, ports.size())
            .mapToObj(
                i ->
                    new MemberSpec(i, ports.size(), ports.get(i - 1), directory.toString(), access))
            .toList();
  }

  DockerCluster start() throws ClusterException, IOException, InterruptedException {
    Files.createDirectories(directory);
    GrpcControlPlane control = new GrpcControlPlane(endpoints(), access.access(), time);
    boolean ready = false;
    try {
      startAll();
      new Readiness(endpoints(), access, time, Duration.ZERO).await(control, this::requireAll);
      requireVersion(control);
      requireLimits();
      ready = true;
      return new DockerCluster(
          client,
          started,
          access.access(),
          control,
          snapshots(),
          directory,
          ownership,
          cpus.memberCpus());
    } catch (NotReadyException e) {
      throw e.keeping(started, settings.failedLogs().resolve(directory.getFileName()));
    } finally {
      if (!ready) {
        control.close();
        started.forEach(MemberContainer::close);
        ownership.removeAll(client);
        WorkDirectory.delete(directory);
      }
    }
  }

  private void requireVersion(GrpcControlPlane control) throws ClusterException {
    Optional<String> refusal =
        Fitness.otherVersion(control.statuses(), settings.version())
            .map(other -> other + ", from the image " + settings.image().name());
    if (refusal.isPresent()) {
      throw new ClusterException(refusal.get());
    }
  }

  /** Verifies the CPU limits, since an engine only logs a warning if the kernel lacks support. */
  private void requireLimits() throws ClusterException {
    double wanted = cpus.memberCpus().equalShare().orElse(Double.POSITIVE_INFINITY);
    for (MemberContainer member : started) {
      OptionalLong process = member.processId();
      if (process.isPresent()
          && CpuQuotas.here()
              .of(process.getAsLong())
              .filter(quota -> quota.cpus() > wanted * (1 + ROUNDING))
              .isPresent()) {
        throw new ClusterException(
            "the container engine did not limit member "
                + member.endpoint().member()
                + " to "
                + cpus.memberCpus().label()
                + " CPU; run with -p member-cpus=shared");
      }
    }
  }

  private List<Endpoint> endpoints() {
    return specs.stream().map(MemberSpec::endpoint).toList();
  }

  /** Hashes databases of any size, because managed members are hashed between runs. */
  private Snapshots snapshots() {
    return new Snapshots(
        endpoints(),
        access.access(),
        time,
        new FactsFromMetrics(access.access(), time),
        Long.MAX_VALUE);
  }

  /** Starts members in parallel. Waits for all even after a failure, so cleanup misses none. */
  private void startAll() throws ClusterException {
    ExecutorService threads = Executors.newFixedThreadPool(specs.size());
    try {
      String network = done(CompletableFuture.supplyAsync(this::network, threads));
      List<CompletableFuture<MemberContainer>> starts =
          specs.stream()
              .map(spec -> CompletableFuture.supplyAsync(() -> start(spec, network), threads))
              .toList();
      starts.forEach(start -> start.exceptionally(failure -> null).join());
      for (CompletableFuture<MemberContainer> start : starts) {
        started.add(done(start));
      }
    } finally {
      threads.shutdown();
    }
  }

  private String network() {
    try {
      return client
          .createNetworkCmd()
          .withName(String.valueOf(directory.getFileName()))
          .withLabels(ownership.labels())
          .exec()
          .getId();
    } catch (RuntimeException e) {
      throw new CompletionException(
          new ClusterException(
              "cannot create a container network: " + EngineFailures.message(e), e));
    }
  }

  private MemberContainer start(MemberSpec spec, String network) {
    String name = directory.getFileName() + "-" + spec.name();
    try {
      String id =
          spec.container(client, image, name, network, ownership, cpus.quota(), settings)
              .exec()
              .getId();
      spec.copyFiles(client, id);
      client.startContainerCmd(id).exec();
      return new MemberContainer(client, spec.endpoint(), id, log(spec.endpoint()));
    } catch (IOException | RuntimeException e) {
      throw new CompletionException(failed(spec, e));
    }
  }

  private static ClusterException failed(MemberSpec spec, Exception e) {
    return EngineFailures.portTaken(e)
        ? new PortTakenException(
            "cannot publish the port of member " + spec.name() + ": the port is already in use")
        : new ClusterException(
            "member " + spec.name() + " did not start: " + EngineFailures.message(e), e);
  }

  private static <T> T done(CompletableFuture<T> future) throws ClusterException {
    try {
      return future.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof ClusterException failure) {
        throw failure;
      }
      throw e;
    }
  }

  private void requireAll() throws NotReadyException, IOException {
    for (MemberContainer member : started) {
      String gone = member.gone().orElse("");
      if (!gone.isEmpty()) {
        throw NotReadyException.exited(member, gone, telltaleLines(member));
      }
    }
  }

  /** The file that receives the member's live log. */
  private Path log(Endpoint endpoint) {
    return directory.resolve(endpoint.member() + ".log");
  }

  private String telltaleLines(MemberContainer member) throws IOException {
    Path whole = directory.resolve(member.endpoint().member() + ".whole.log");
    member.writeLog(whole);
    return new MemberLog(whole).telltaleLines();
  }
}
