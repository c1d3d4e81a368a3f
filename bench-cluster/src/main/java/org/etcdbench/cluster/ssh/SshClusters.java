package org.etcdbench.cluster.ssh;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.ClusterRequest;
import org.etcdbench.cluster.binary.LinuxBinaries;
import org.etcdbench.cluster.local.Restore;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.HostInfo;
import org.etcdbench.core.result.HostSetup;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.FileSystemTypes;
import org.etcdbench.core.util.Units;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a fresh cluster on the user's hosts for every run, one at a time. Members are named m1,
 * m2, and so on. They stop and their data is deleted when this process ends, for whatever reason.
 */
public final class SshClusters implements ClusterProvider {
  private static final Logger log = LoggerFactory.getLogger(SshClusters.class);

  private final HostPool pool;
  private final Deployment deployment;
  private final Rotation rotation;
  private final Context context;
  private final boolean ownsPool;
  private final HostDatabases databases = new HostDatabases();

  /**
   * The environment and callbacks used to connect to hosts.
   *
   * @param environment the variables for ssh and downloads
   * @param progress receives a line for each slow step; must be thread-safe
   * @param warnings receives caveats and skipped checks; must be thread-safe
   */
  public record Context(
      Map<String, String> environment,
      Time time,
      Consumer<String> progress,
      Consumer<String> warnings) {
    private void report(HostSetup setup) {
      progress.accept("The hosts are ready: " + setup.overview());
      setup
          .sharing()
          .ifPresent(text -> warnings.accept("The results will not measure capacity: " + text));
      setup.differences().forEach(text -> warnings.accept("The hosts differ in " + text));
      setup.hosts().stream()
          .flatMap(host -> FileSystemTypes.networkWarning(host.fileSystem()).stream())
          .distinct()
          .forEach(warnings);
    }

    Deployment deployment(SshMembers members, List<Host> hosts, String directory)
        throws ClusterException {
      return new Deployment(
          members, hosts, directory, new LinuxBinaries(environment, progress), time, progress);
    }
  }

  private SshClusters(
      HostPool pool, Deployment deployment, Rotation rotation, Context context, boolean ownsPool) {
    this.pool = pool;
    this.deployment = deployment;
    this.rotation = rotation;
    this.context = context;
    this.ownsPool = ownsPool;
  }

  /**
   * Connects to the hosts, installs etcd and runs the preflight.
   *
   * @param smallest the smallest cluster size that will be opened
   * @throws ClusterException with every problem of every host
   */
  public static SshClusters connect(
      SshSettings settings, SshMembers members, HostNeeds needs, int smallest, Context context)
      throws ClusterException, InterruptedException {
    context
        .progress()
        .accept("Checking " + Units.count(settings.hosts().size(), "host") + " over SSH");
    Connections connections =
        Connections.create(settings.config(), context.environment(), context.time());
    boolean ready = false;
    try {
      HostProblems problems = new HostProblems();
      List<Host> surveyed =
          new HostSurvey(settings, needs, context.time(), problems).run(connections);
      if (surveyed.isEmpty()) {
        problems.requireNone();
      }
      Deployment deployment = context.deployment(members, surveyed, "tls");
      List<Host> installed =
          Parallel.collect(
              surveyed,
              host -> {
                host.ssh().run("create " + host.facts().runDirectory(), List.of("create"));
                deployment.install(host);
                return host;
              },
              problems::add);
      List<Preflight.Timings> timings =
          new Preflight(deployment, connections.scratch(), problems, context.warnings())
              .run(installed);
      problems.requireNone();
      HostPool pool = new HostPool(connections, settings.order(), timings);
      context.report(pool.setup());
      ready = true;
      return new SshClusters(
          pool, deployment, new Rotation(settings.order(), smallest), context, true);
    } finally {
      if (!ready) {
        connections.close();
      }
    }
  }

  /** A provider of other members on the same hosts. Close it before this one. */
  public SshClusters with(SshMembers members) throws ClusterException, InterruptedException {
    Deployment other = context.deployment(members, pool.hosts(), pool.newDirectory("tls"));
    Parallel.each(pool.hosts(), other::install);
    return new SshClusters(pool, other, rotation, context, false);
  }

  /**
   * Times TCP handshakes from each host to another machine. It sends no request.
   *
   * @return the round trip by host; a host is absent if it cannot time one
   * @throws ClusterException if a host cannot connect
   */
  public Map<String, Double> roundTripsMs(InetSocketAddress target)
      throws ClusterException, InterruptedException {
    Map<String, Double> times = new ConcurrentHashMap<>();
    Parallel.each(
        pool.hosts(),
        host -> {
          String result = host.reach(List.of(target)).get(0);
          if (result.equals(Host.CLOSED)) {
            throw host.problem(
                "cannot connect to the leader at "
                    + target.getHostString()
                    + ":"
                    + target.getPort()
                    + "; open that port, or give the round trip with --round-trip");
          }
          Host.roundTripMs(result).ifPresent(ms -> times.put(host.name(), ms));
        });
    return times;
  }

  /** Lets the other workers of a run get the members' URLs and credentials from any host. */
  public void publishFor(String runName) throws ClusterException, InterruptedException {
    WorkerAccess.publish(runName, pool.hosts(), deployment);
  }

  @Override
  public String describe() {
    HostSetup setup = pool.setup();
    return "members started over SSH on "
        + setup.hosts().stream().map(HostInfo::name).collect(Collectors.joining(", "))
        + (setup.order() == HostSetup.Order.FIXED ? " in this order" : " in rotation")
        + deployment.access().describe()
        + (pool.hosts().get(0).ports().http() == null ? "" : ", a separate HTTP port");
  }

  @Override
  public Optional<ClusterKind> kind() {
    return Optional.of(deployment.access().kind(ClusterKind.Site.SSH));
  }

  @Override
  public String etcdOrigin() {
    return deployment.copiesOf(deployment.members().etcd().path()).origin();
  }

  @Override
  public String dataFileSystem() {
    return pool.setup().hosts().stream()
        .map(HostInfo::fileSystem)
        .distinct()
        .sorted()
        .collect(Collectors.joining(","));
  }

  @Override
  public Optional<HostSetup> hosts() {
    return Optional.of(pool.setup());
  }

  @Override
  public Cluster open(int members, String name) throws ClusterException, InterruptedException {
    return open(members, name, 1);
  }

  @Override
  public Cluster open(int members, String name, int repetition)
      throws ClusterException, InterruptedException {
    return start(members, repetition, false);
  }

  @Override
  public boolean canRestore(Path database) throws ClusterException {
    PageLayout layout = PageLayout.of(database);
    for (Host host : pool.hosts()) {
      Optional<String> difference = layout.differenceOn(host.facts());
      if (difference.isPresent()) {
        context
            .progress()
            .accept(
                "Writing the initial data through the API, because "
                    + host.name()
                    + " uses "
                    + difference.get());
        return false;
      }
    }
    return true;
  }

  @Override
  public Cluster restore(ClusterRequest request, Path database)
      throws ClusterException, InterruptedException {
    return start(
        request.members(),
        request.repetition(),
        false,
        Optional.of(Restore.of(database, request.grows())));
  }

  SshCluster start(int members, int repetition, boolean outlives)
      throws ClusterException, InterruptedException {
    return start(members, repetition, outlives, Optional.empty());
  }

  private SshCluster start(int members, int repetition, boolean outlives, Optional<Restore> restore)
      throws ClusterException, InterruptedException {
    List<Host> hosts = rotation.of(pool.hosts(), repetition);
    if (members > hosts.size()) {
      throw new ClusterException(
          members + " members need " + members + " hosts, but there are only " + hosts.size());
    }
    String directory = pool.newDirectory("cluster");
    RemoteLauncher launcher =
        new RemoteLauncher(
            deployment,
            directory,
            pool.connections().scratch().resolve(directory),
            deployment.members().args(),
            deployment.members().env(),
            outlives,
            restore.map(Restore::bootstrapArgs).orElse(List.of()));
    if (restore.isPresent()) {
      databases.install(
          restore.get(), launcher, SshCluster.places(hosts, members), context.progress());
    }
    return SshCluster.start(
        pool, launcher, hosts, members, restore.map(Restore::patience).orElse(Duration.ZERO));
  }

  List<Host> connectedHosts() {
    return pool.hosts();
  }

  @Override
  public void close() {
    try {
      deployment.access().forget();
    } catch (IOException e) {
      log.warn("cannot delete an obsolete password file: {}", e.getMessage());
    }
    disconnect();
  }

  /** Like {@link #close}, but keeps the password. */
  void disconnect() {
    if (ownsPool) {
      pool.connections().close();
    }
  }
}
