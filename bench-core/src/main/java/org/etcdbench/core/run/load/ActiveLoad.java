package org.etcdbench.core.run.load;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.cluster.LateWrites;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.calls.RetryingDriver;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.LoadLoop;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.load.ReleasedWindow;
import org.etcdbench.core.load.Saving;
import org.etcdbench.core.load.coordination.CoordinatedDriver;
import org.etcdbench.core.load.kubernetes.ApiServerDriver;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.load.watch.Watchers;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.run.checks.LearnerChecks;
import org.etcdbench.core.run.checks.LeaseChecks;
import org.etcdbench.core.run.checks.StreamLimitChecks;
import org.etcdbench.core.run.guard.GuardMonitor;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.run.prefill.Prefill;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.SpillFile;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.workers.Order;
import org.etcdbench.core.workload.WorkerShare;
import org.etcdbench.core.workload.Workload;
import org.jspecify.annotations.Nullable;

/**
 * The driver, connections, watchers and loops of one scenario. Every load starts here, so none can
 * run without its guards.
 */
public final class ActiveLoad implements AutoCloseable {

  /** etcd handles the renewals of one stream in sequence ({@code v3rpc/lease.go}). */
  static final int RENEWAL_STREAMS = 4;

  private final Scenario scenario;
  private final WorkerShare share;
  private final Driver driver;
  private final @Nullable ApiServerDriver apiServers;
  private final Loops loops;
  private final Watchers watchers;
  private final Limits limits;
  private final Time time;
  private List<Endpoint> pinned = List.of();
  private Connections connections = Connections.NONE;
  private Connections renewals = Connections.NONE;
  private @Nullable Compactor compactor;

  /** Null unless the load was closed by {@link #end}. */
  private @Nullable List<Finding> findingsAtEnd;

  /** Retries are counted from the first measured iteration. */
  private boolean measuring;

  /**
   * The parameters of a load.
   *
   * @param run number of the repetition, which seeds the arrival times
   * @param watch sees the requests of a measured open load, and may stop it
   * @param firstRequest index of the first request, for a load that continues an earlier one
   */
  public record Spec(
      Scenario scenario,
      Workload workload,
      int run,
      LoadWatch watch,
      Duration iterationLimit,
      long firstRequest) {}

  private ActiveLoad(Spec spec, Driver driver, Time time, Function<LongSupplier, Limits> limits) {
    this.scenario = spec.scenario();
    this.time = time;
    this.share = spec.workload().share();
    this.apiServers =
        scenario.apiServers().isEmpty()
            ? null
            : new ApiServerDriver(driver, scenario, spec.workload(), time);
    this.driver =
        scenario.stm().isPresent()
            ? CoordinatedDriver.forStm(driver, scenario, spec.workload().keys().prefix(), time)
            : Objects.requireNonNullElse(apiServers, driver);
    Loops made = new Loops(time, scenario, spec.workload(), spec.run(), spec.watch());
    made.goOnFrom(spec.firstRequest());
    this.loops = made;
    this.watchers =
        new Watchers(
            time,
            driver,
            scenario.watched().orElse(Watching.by(0)),
            spec.workload(),
            apiServers == null ? List.of(spec.workload().keys()) : apiServers.watchedKeys());
    int workers = share.workers();
    Limits guarded = limits.apply(() -> made.sent() * workers);
    this.limits =
        this.driver instanceof RetryingDriver retrying ? endingRetries(guarded, retrying) : guarded;
  }

  private static Limits endingRetries(Limits limits, RetryingDriver driver) {
    return new Limits(
        limits.requestTimeout(),
        limits.iteration(),
        () -> {
          Optional<String> reason = limits.clusterStop().get();
          reason.ifPresent(any -> driver.stopRetrying());
          return reason;
        },
        limits.lateWrites(),
        limits.agreed());
  }

  /** Creates a guarded, unconnected load that takes ownership of the driver. */
  public static ActiveLoad open(Spec spec, Driver driver, GuardMonitor monitor) {
    return new ActiveLoad(
        spec,
        driver,
        monitor.guards().time(),
        sent -> monitor.limits(spec.scenario(), spec.iterationLimit(), sent));
  }

  /** Creates an unguarded load for a secondary worker. Worker 1 runs the guards for all workers. */
  public static ActiveLoad guardedByFirstWorker(Spec spec, Driver driver, Time time) {
    return new ActiveLoad(
        spec,
        driver,
        time,
        sent ->
            new Limits(
                spec.scenario().deadline(),
                spec.iterationLimit(),
                Optional::empty,
                new LateWrites(),
                UnaryOperator.identity()));
  }

  /** Creates a guarded load and connects it to its target members. */
  public static ActiveLoad connected(
      Spec spec, DriverOpener driver, List<Endpoint> members, GuardMonitor monitor)
      throws ClusterException, InterruptedException {
    Cluster cluster = monitor.guards().cluster();
    Time time = monitor.guards().time();
    String leader = Elections.await(cluster.control(), time, () -> false).leader();
    ActiveLoad load = open(spec, driver.open(), monitor);
    try {
      load.connect(members, leader, monitor.guards());
      return load;
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      load.close();
      throw e;
    }
  }

  /** Prefills and connects a load whose requests are not part of any result. */
  public static ActiveLoad unmeasured(
      Scenario scenario,
      DriverOpener driver,
      Prefill prefill,
      Duration iterationLimit,
      GuardMonitor monitor)
      throws ClusterException, InterruptedException {
    Cluster cluster = monitor.guards().cluster();
    Workload workload = new Workload(scenario, cluster.keyPrefix());
    prefill.prepare(scenario, workload, monitor.guards());
    return connected(
        new Spec(scenario, workload, 0, LoadWatch.NONE, iterationLimit, 0),
        driver,
        cluster.endpoints(),
        monitor);
  }

  /** Connects to the members that the scenario targets, and closes any earlier connections. */
  public void connect(List<Endpoint> members, String leader, RunGuards guards)
      throws ClusterException, InterruptedException {
    Set<String> learners = guards.learners();
    LearnerChecks.requireServed(scenario, learners);
    List<Endpoint> assigned =
        Pinning.assign(scenario.target(), members, leader, scenario.load().conns(), learners);
    LockWaiters.requireRoom(scenario, assigned, guards.cluster());
    connect(assigned);
    if (scenario.operation().endsLeasesAtOnce()) {
      // a follower forwards each renewal to the leader over HTTP, which spreads the deadlines
      Endpoint renewer =
          members.stream()
              .filter(one -> one.member().equals(leader))
              .findFirst()
              .orElse(pinned.get(0));
      renewals.close();
      renewals = Connections.NONE;
      renewals = Connections.open(driver, Collections.nCopies(RENEWAL_STREAMS, renewer));
      loops.renewLeasesOver(renewals.all());
    }
  }

  /**
   * Opens this worker's share of the connections, and closes any earlier ones.
   *
   * @param ofAllWorkers the member of each connection
   */
  public void connect(List<Endpoint> ofAllWorkers) throws ClusterException, InterruptedException {
    connections.close();
    connections = Connections.NONE;
    pinned = ofAllWorkers;
    connections = Connections.open(driver, share.of(ofAllWorkers));
  }

  /** Replaces the connections with new ones to the same members. */
  public void reconnect() throws ClusterException, InterruptedException {
    connect(pinned);
  }

  /** Closes the connections to these members, which fails the requests that wait for them. */
  public void disconnect(List<String> members) {
    connections.all().stream()
        .filter(connection -> members.contains(connection.endpoint().member()))
        .forEach(Connection::close);
  }

  /**
   * Starts the scenario's watchers, if it has any, at the cluster's current revision.
   *
   * @return the creation times of watchers on single keys; empty for other scenarios
   */
  public Optional<WatchCreations> startWatchers(ControlPlane control)
      throws ClusterException, InterruptedException {
    if (scenario.watchers() == 0) {
      return Optional.empty();
    }
    loops.watchedBy(watchers);
    if (scenario.keyWatches().isPresent()) {
      // connections beyond the number of clients stay idle
      List<Connection> used =
          connections.all().stream().limit(scenario.clients().orElse(pinned.size())).toList();
      return Optional.of(WatchCreations.measure(watchers, scenario.watchers(), used, limits, time));
    }
    // the first connections of several workers can go to the same members
    List<Endpoint> watched =
        PerMemberServers.in(scenario)
            ? share.of(pinned.subList(0, scenario.watchers()))
            : connections.pinned();
    Connections.await(
        watchers.connect(watched, control.revision()), scenario.watchers() + " watches");
    return Optional.empty();
  }

  /** Starts the scenario's periodic compactions, if it has any. Only for worker 1. */
  public void startCompactions(Cluster cluster) throws ClusterException, InterruptedException {
    PeriodicCompaction settings = scenario.compaction();
    if (settings == null) {
      return;
    }
    if (!cluster.mayCompact()) {
      throw new ClusterException("compact-interval requires " + Allowance.COMPACT.option());
    }
    compactor = new Compactor(driver.storage(pinned.get(0)), settings, cluster.probeKey(), time);
    compactor.start();
  }

  /** When each periodic compaction that etcd has accepted was requested. */
  public List<Instant> compactions() {
    return compactor == null ? List.of() : compactor.accepted();
  }

  /**
   * Starts the background requests of the scenario's API servers, if it has any. Only for worker 1.
   */
  public void startApiServers(Cluster cluster) {
    if (apiServers != null) {
      apiServers.startBackground(pinned.stream().distinct().toList(), cluster.mayCompact());
      loops.announcePhases(apiServers::phaseStarts);
    }
  }

  public Scenario scenario() {
    return scenario;
  }

  /** The member of each connection, over all workers. */
  public List<Endpoint> pinned() {
    return pinned;
  }

  public Limits limits() {
    return limits;
  }

  /** Requests that this worker has sent so far. */
  public long sent() {
    return loops.sent();
  }

  /** Loops that are created from now on report each measured request to this listener. */
  public void reportTo(RequestListener listener) {
    loops.tell(listener);
  }

  /** See {@link Loops#saveWith}. */
  public void saveWith(Saving saving) {
    loops.saveWith(saving);
  }

  /** See {@link Loops#expectThrottling}. */
  public void expectThrottling(Duration leadIn) {
    loops.expectThrottling(leadIn);
  }

  /** See {@link Loops#measureWholeLoads}. */
  public void measureWholeLoads() {
    loops.measureWholeLoads();
  }

  /** This worker's loop for one iteration, under the limits that all workers agree on. */
  public LoadLoop loop(Order order, Limits agreed) {
    if (order.kind() == IterationResult.Kind.MEASUREMENT && !measuring) {
      measuring = true;
      if (driver instanceof RetryingDriver counts) {
        counts.resetCounts();
      }
    }
    return order.loop(loops, connections.all(), agreed);
  }

  /** See {@link Loops#release}. */
  public List<ReleasedWindow> release(SpillFile file) {
    return loops.release(file);
  }

  /** Runs this many clients at full speed, whatever the scenario's own load is. */
  public LoopResult runAtFullSpeed(int clients, Duration length) throws InterruptedException {
    return run(loops.busy(connections.all(), clients, length, limits));
  }

  /** Sends this many requests at full speed, in the kind of window that the scenario measures. */
  public LoopResult runCounted(int clients, long requests) throws InterruptedException {
    IterationLength length =
        new IterationLength.Requests(requests, scenario.measurement().length().exact());
    return run(loops.busy(connections.all(), clients, length, limits));
  }

  /** Runs the scenario's own load at its initial rate; each index gives other arrival times. */
  public LoopResult runAtInitialRate(Duration length, int index) throws InterruptedException {
    return run(loops.warmup(connections.all(), new IterationLength.Time(length), index, limits));
  }

  /** Runs the scenario's open load at another rate. */
  public LoopResult runAtRate(double perSec, Duration length) throws InterruptedException {
    return run(loops.paced(connections.all(), perSec, length, 1, limits));
  }

  private static LoopResult run(LoadLoop loop) throws InterruptedException {
    LoopResult result = loop.run().get(0);
    if (result.interrupted()) {
      throw new InterruptedException();
    }
    return result;
  }

  /** See {@link CustomDriver#passOnFailures}. */
  public void passOnFailures() {
    if (driver instanceof CustomDriver custom) {
      custom.passOnFailures();
    }
  }

  /** See {@link CustomDriver#missingWait}. */
  public Optional<Finding> missingWait(Supplier<Optional<ReceivedRequests>> received) {
    return driver instanceof CustomDriver custom ? custom.missingWait(received) : Optional.empty();
  }

  public boolean lostWatchers() {
    return watchers.lost().isPresent();
  }

  /** Violated guarantees and other findings of this worker so far. */
  public List<Finding> findings() {
    if (findingsAtEnd != null) {
      return findingsAtEnd;
    }
    List<Finding> found = new ArrayList<>();
    StreamLimitChecks.of(connections.all()).ifPresent(found::add);
    watchers.lost().ifPresent(why -> found.add(new Finding(Finding.Code.RUN_FAILED, why)));
    Stream.of(driver.brokenPromises(), loops.brokenPromises(), watchers.brokenPromises())
        .flatMap(Optional::stream)
        .forEach(promise -> found.add(new Finding(Finding.Code.PROMISE_BROKEN, promise)));
    loops
        .grantedTtl()
        .ifPresent(
            ttl -> {
              LeaseChecks.raised(scenario, ttl).ifPresent(found::add);
              loops
                  .renewalSpread()
                  .ifPresent(spread -> found.add(LeaseChecks.of(scenario, spread, ttl)));
            });
    if (apiServers != null) {
      found.addAll(apiServers.findings());
    }
    if (driver instanceof CustomDriver custom) {
      found.addAll(custom.findings());
    }
    if (compactor != null) {
      compactor.failure().ifPresent(found::add);
    }
    if (driver instanceof RetryingDriver counts && counts.transactions() > 0) {
      found.add(retries(counts));
    }
    return found;
  }

  private static Finding retries(RetryingDriver counts) {
    String transactions = Units.groupedCount(counts.transactions(), "transaction");
    return new Finding(
        Finding.Code.STM_RETRIES,
        counts.retries() == 0
            ? transactions + " had no conflict, so there were 0 retries"
            : transactions
                + " needed "
                + Units.grouped((double) counts.retries(), 0)
                + (counts.retries() == 1 ? " retry" : " retries")
                + " after conflicts; latency includes retries");
  }

  /** Closes the load early, which revokes its leases. Closing adds nothing to its findings. */
  public void end() {
    List<Finding> found = findings();
    close();
    findingsAtEnd = found;
  }

  @Override
  public void close() {
    if (findingsAtEnd != null) {
      return;
    }
    if (compactor != null) {
      compactor.close();
    }
    watchers.close();
    connections.close();
    renewals.close();
    driver.close();
  }
}
