package org.etcdbench.diagnose.preflight;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.etcdbench.cluster.CaughtUp;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.GrpcProxies;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.cluster.LoadBalancers;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.NotPermittedException;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.cluster.metrics.LifetimeReader;
import org.etcdbench.cluster.metrics.LifetimeReader.Lifetime;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Grants;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.Time;

/**
 * Runs all cluster checks, without writing. An unresponsive member fails its health check without
 * hiding other checks. Checks that lack data are {@link Verdict#UNKNOWN}.
 */
public final class ClusterChecks {
  /** The subject of checks that apply to the whole cluster. */
  public static final String CLUSTER = "cluster";

  /** The prefix of all keys that etcd-bench writes. */
  private static final String PREFIX = "/etcd-bench/";

  private static final String NO_METRICS = "no metrics; see the metrics check";

  private final List<URI> urls;
  private final Access access;
  private final Time time;
  private final PreflightSettings settings;

  /** Creates checks with the metrics URLs, quota and allowances that a run would get. */
  public ClusterChecks(List<URI> urls, Access access, Time time, PreflightSettings settings) {
    this.settings = settings;
    this.urls = List.copyOf(urls);
    this.access = access;
    this.time = time;
  }

  /**
   * Runs all checks, which takes {@code watch} plus a few seconds per member.
   *
   * @param watch how long to monitor the leader; not negative
   * @param conns the number of connections that a run will open
   * @param progress receives progress messages
   */
  public List<Check> run(Duration watch, int conns, Consumer<String> progress)
      throws InterruptedException {
    progress.accept("reading member status");
    try (GrpcControlPlane user = new GrpcControlPlane(unnamed(), access, time)) {
      user.authenticate();
      return run(ClusterStatusSample.take(urls, settings, access, time), watch, conns, progress);
    } catch (ClusterException e) {
      String reason = e.getMessage() + "; remaining checks skipped";
      return List.of(StateChecks.health(CLUSTER, Verdict.FAIL, reason));
    }
  }

  private List<Endpoint> unnamed() {
    return urls.stream().map(Endpoint::of).toList();
  }

  private List<Check> run(
      ClusterStatusSample sample, Duration watch, int conns, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    List<Check> checks = new ArrayList<>(new StateChecks(sample).all());
    if (sample.responding().isEmpty()) {
      return checks;
    }
    // Skip unresponsive members, or every later request would wait for a timeout.
    try (GrpcControlPlane control = new GrpcControlPlane(sample.responding(), access, time)) {
      control.authenticate();
      Optional<String> proxy = proxy(sample, control);
      if (proxy.isPresent()) {
        return List.of(
            StateChecks.members(Verdict.FAIL, proxy.get() + "; remaining checks skipped"));
      }
      checks.addAll(ask(sample, control, watch, conns, progress));
    }
    return checks;
  }

  /** Describes an endpoint that hides which member responds, so that no check can be trusted. */
  private Optional<String> proxy(ClusterStatusSample sample, GrpcControlPlane control)
      throws InterruptedException {
    Optional<String> grpcProxy = GrpcProxies.among(control.links());
    List<ListedMember> listed =
        sample.snapshot().listed().orElse(List.of()).stream()
            .map(
                entry ->
                    new ListedMember(entry.id(), entry.name(), entry.clientUrls(), entry.learner()))
            .toList();
    return grpcProxy.isPresent()
        ? grpcProxy
        : new LoadBalancers(access, control.tokens(), time).among(sample.responding(), listed);
  }

  private List<Check> ask(
      ClusterStatusSample sample,
      GrpcControlPlane control,
      Duration watch,
      int conns,
      Consumer<String> progress)
      throws InterruptedException {
    List<Check> checks = new ArrayList<>();
    Check permission = permission(control);
    checks.add(permission);
    MetricsCheck.Read metrics =
        sample.metrics().read(sample.responding(), new LifetimeReader(access, time));
    Map<String, Lifetime> lifetimes = metrics.lifetimes();
    progress.accept("watching the leader");
    checks.add(
        StateChecks.unlessSkipped(
            new LeaderWatch(control, watch, time).check(lifetimes), sample.notQueried()));
    progress.accept("waiting for members to apply committed entries");
    List<String> behind = CaughtUp.awaitAll(control, time).stream().toList();
    checks.add(StateChecks.unlessSkipped(lag(behind), sample.notQueried()));
    checks.add(new QuorumCheck(sample.snapshot(), lifetimes).check(control));
    checks.add(metrics.check());
    sample
        .responding()
        .forEach(member -> checks.addAll(sinceStart(member.member(), lifetimes, conns)));
    boolean mayAsk = permission.verdict() != Verdict.FAIL;
    checks.addAll(
        networkChecks(sample, lifetimes.keySet(), control, progress).stream()
            .map(networkCheck -> mayAsk ? networkCheck : unknownIfFailed(networkCheck))
            .toList());
    return checks;
  }

  /** Downgrades a failure that may be due to missing permissions rather than the network. */
  private static Check unknownIfFailed(Check networkCheck) {
    return networkCheck.verdict() == Verdict.FAIL
        ? new Check(
            networkCheck.topic(),
            networkCheck.subject(),
            Verdict.UNKNOWN,
            networkCheck.found(),
            networkCheck.limit(),
            networkCheck.source())
        : networkCheck;
  }

  private Check permission(GrpcControlPlane control) {
    try {
      control.keys().tryPermission(PREFIX);
      return permission(Verdict.PASS, "granted");
    } catch (NotPermittedException e) {
      String oneLine = Grants.ofKeys(access, PREFIX).replace(":\n  ", ": ").replace("\n  ", "; ");
      return permission(Verdict.FAIL, oneLine);
    } catch (ClusterException e) {
      return permission(Verdict.UNKNOWN, String.valueOf(e.getMessage()));
    }
  }

  private static Check permission(Verdict verdict, String found) {
    return new Check(
        Topic.PERMISSION,
        CLUSTER,
        verdict,
        found,
        "read, write, delete under " + PREFIX,
        StateChecks.REFUSAL);
  }

  static Check lag(List<String> behind) {
    return new Check(
        Topic.RAFT_LAG,
        CLUSTER,
        behind.isEmpty() ? Verdict.PASS : Verdict.FAIL,
        behind.isEmpty()
            ? "all responding members have applied the committed entries"
            : String.join("; ", behind),
        "applied within " + CaughtUp.LIMIT.toSeconds() + " s",
        StateChecks.REFUSAL);
  }

  /** Checks a member's metrics since startup. */
  private static List<Check> sinceStart(String member, Map<String, Lifetime> lifetimes, int conns) {
    Lifetime lifetime = lifetimes.get(member);
    return lifetime == null
        ? List.of(
            LifetimeChecks.walFsync(member, NO_METRICS),
            LifetimeChecks.backendCommit(member, NO_METRICS),
            LifetimeChecks.files(member, Verdict.UNKNOWN, NO_METRICS, conns))
        : List.of(
            LifetimeChecks.walFsync(member, lifetime),
            LifetimeChecks.backendCommit(member, lifetime),
            LifetimeChecks.files(member, lifetime, conns));
  }

  /**
   * Checks the round trip and clock offset of each member.
   *
   * @param withMetrics the members whose metrics could be read
   */
  private List<Check> networkChecks(
      ClusterStatusSample sample,
      Set<String> withMetrics,
      GrpcControlPlane control,
      Consumer<String> progress)
      throws InterruptedException {
    HttpClient client =
        HttpClient.newBuilder()
            .sslContext(access.tls().sslContext())
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .connectTimeout(MemberLink.ASKED)
            .build();
    List<Check> checks = new ArrayList<>();
    DriverSettings probes =
        new DriverSettings(
            RoundTripProbe.TIMEOUT,
            access,
            control.tokens(),
            DriverSettings.PROBE_KEY,
            TlsProvider.JDK);
    try (Driver driver = Drivers.open(DriverKind.LEAN, probes)) {
      MemberChecks members = new MemberChecks(driver, client, time);
      for (Endpoint member : sample.responding()) {
        progress.accept("measuring the round trip to " + member.member());
        checks.add(members.roundTrip(member));
      }
      progress.accept("checking the members' clocks");
      checks.addAll(
          clocks(
              members,
              sample.responding().stream()
                  .map(
                      member ->
                          withMetrics.contains(member.member())
                              ? atMetrics(sample, member)
                              : member)
                  .toList()));
    }
    return checks;
  }

  /**
   * The clock is read over HTTP, which a member may serve only on its metrics port. Another host
   * may be a proxy with a clock of its own.
   */
  private static Endpoint atMetrics(ClusterStatusSample sample, Endpoint member) {
    URI page = sample.metrics().pages().of(member).url();
    return page.getHost().equals(member.uri().getHost()) && page.getPort() > 0
        ? new Endpoint(member.member(), page.resolve("/"))
        : member;
  }

  /** Checks all clocks concurrently, because each check mostly waits for a second boundary. */
  private static List<Check> clocks(MemberChecks members, List<Endpoint> endpoints)
      throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(endpoints.size());
    try {
      List<Callable<Check>> tasks = new ArrayList<>();
      endpoints.forEach(member -> tasks.add(() -> members.clock(member)));
      List<Check> clocks = new ArrayList<>();
      for (Future<Check> result : threads.invokeAll(tasks)) {
        clocks.add(result.get());
      }
      return clocks;
    } catch (ExecutionException e) {
      throw new IllegalStateException("the clock check failed unexpectedly", e);
    } finally {
      threads.shutdownNow();
    }
  }
}
