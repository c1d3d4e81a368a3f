package org.etcdbench.core.preflight;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Grants;
import org.etcdbench.core.cluster.CaughtUp;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.GrpcControlPlane;
import org.etcdbench.core.cluster.GrpcProxies;
import org.etcdbench.core.cluster.MemberLink;
import org.etcdbench.core.cluster.NotPermittedException;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSettings;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.observe.metrics.LifetimeReader;
import org.etcdbench.core.observe.metrics.LifetimeReader.Lifetime;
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

  private final List<URI> urls;
  private final Access access;
  private final Time time;

  /** Creates checks for a cluster, given at least one member's client URL. */
  public ClusterChecks(List<URI> urls, Access access, Time time) {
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
      return run(ClusterStatusSample.take(urls, access, time), watch, conns, progress);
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
      Optional<String> proxy = GrpcProxies.among(control.links());
      if (proxy.isPresent()) {
        return List.of(
            StateChecks.members(Verdict.FAIL, proxy.get() + "; remaining checks skipped"));
      }
      checks.addAll(ask(sample, control, watch, conns, progress));
    }
    return checks;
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
    List<Check> lifeChecks = new ArrayList<>();
    Map<String, Lifetime> lifetimes = lifetimes(sample, conns, lifeChecks);
    progress.accept("watching the leader");
    checks.add(new LeaderWatch(control, watch, time).check(lifetimes));
    progress.accept("waiting for members to apply committed entries");
    checks.add(lag(CaughtUp.await(control, time)));
    checks.add(new QuorumCheck(sample.snapshot(), lifetimes).check(control));
    checks.addAll(lifeChecks);
    boolean mayAsk = permission.verdict() != Verdict.FAIL;
    checks.addAll(
        networkChecks(sample, control, progress).stream()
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

  /** Reads each member's metrics since startup, and adds the checks based on them. */
  private Map<String, Lifetime> lifetimes(ClusterStatusSample sample, int conns, List<Check> checks)
      throws InterruptedException {
    LifetimeReader reader = new LifetimeReader(access, time);
    Map<String, Lifetime> lifetimes = new LinkedHashMap<>();
    for (Endpoint member : sample.responding()) {
      String name = member.member();
      try {
        Lifetime lifetime = reader.read(member.uri().resolve("/metrics"));
        lifetimes.put(name, lifetime);
        checks.add(LifetimeChecks.walFsync(name, lifetime));
        checks.add(LifetimeChecks.backendCommit(name, lifetime));
        checks.add(LifetimeChecks.files(name, lifetime, conns));
      } catch (IOException e) {
        String why = "no metrics: " + e.getMessage();
        checks.add(LifetimeChecks.walFsync(name, why));
        checks.add(LifetimeChecks.backendCommit(name, why));
        checks.add(LifetimeChecks.files(name, Verdict.UNKNOWN, why, conns));
      }
    }
    return lifetimes;
  }

  /** Checks the round trip and clock offset of each member. */
  private List<Check> networkChecks(
      ClusterStatusSample sample, GrpcControlPlane control, Consumer<String> progress)
      throws InterruptedException {
    HttpClient client =
        HttpClient.newBuilder()
            .sslContext(access.tls().sslContext())
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .connectTimeout(MemberLink.ASKED)
            .build();
    List<Check> checks = new ArrayList<>();
    DriverSettings settings = new DriverSettings(RoundTripProbe.TIMEOUT, access, control.tokens());
    try (Driver driver = Drivers.open(DriverKind.LEAN, settings)) {
      MemberChecks members = new MemberChecks(driver, client, time);
      for (Endpoint member : sample.responding()) {
        progress.accept("measuring the round trip to " + member.member());
        checks.add(members.roundTrip(member));
      }
      progress.accept("checking the members' clocks");
      checks.addAll(clocks(members, sample.responding()));
    }
    return checks;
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
