package org.etcdbench.core.run;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.disturb.RequestLog;
import org.etcdbench.core.disturb.WriteLedger;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.LoadLoop;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.Loops;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workers.Order;
import org.etcdbench.core.workers.SharedLoad;
import org.etcdbench.core.workers.Team;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Workload;
import org.jspecify.annotations.Nullable;

/**
 * One of several loads on a cluster that is disturbed, on a thread of its own. It goes on whatever
 * happens to members, and remembers each request.
 */
final class DisturbedLoad implements LoadWatch, AutoCloseable {
  private final Scenario scenario;
  private final RequestLog log;
  private final @Nullable WriteLedger ledger;
  private final Driver driver;
  private final Connections connections;
  private final Loops loops;
  private final List<Endpoint> pinned;
  private final CompletableFuture<List<LoopResult>> results = new CompletableFuture<>();
  private final Thread thread;
  private volatile long originNs;
  private volatile long startedNs;
  private volatile boolean over;

  private DisturbedLoad(
      Part part,
      Cluster cluster,
      Driver driver,
      Connections connections,
      List<Endpoint> pinned,
      Time time)
      throws ClusterException, InterruptedException {
    this.pinned = pinned;
    this.scenario = part.scenario();
    this.log = part.log();
    this.ledger = part.ledger();
    this.driver = driver;
    this.connections = connections;
    Limits limits =
        new Limits(scenario.deadline(), Plan.LONGEST_RUN, Optional::empty, cluster.lateWrites());
    Workload workload =
        new Workload(scenario, cluster.keyPrefix() + part.prefix(), part.team().share());
    this.loops = new Loops(time, scenario, workload, 1, this);
    loops.goOnFrom(part.first());
    Order order =
        new Order(
            new SharedLoad(
                part.position(),
                scenario,
                1,
                cluster.keyPrefix(),
                0,
                Plan.LONGEST_RUN,
                List.of(),
                true),
            pinned,
            IterationResult.Kind.MEASUREMENT,
            1,
            new IterationLength.Time(Plan.LONGEST_RUN));
    LoadLoop loop =
        part.team()
            .prepare(
                order,
                limits,
                agreed -> order.loop(loops, connections.all(), agreed),
                seen -> log.addAll(seen, order.members(), startedNs - originNs));
    this.thread = new Thread(() -> run(loop), "load-" + scenario.operation().label());
    thread.setDaemon(true);
  }

  /**
   * What it sends, and who remembers that.
   *
   * @param prefix stands before its keys, behind that of the cluster
   * @param log of all its requests
   * @param ledger gets the writes, each of which then goes to a key of its own; null for none
   * @param first index of its first request
   * @param team who sends it
   * @param position how often the loads have been begun
   */
  record Part(
      Scenario scenario,
      String prefix,
      RequestLog log,
      @Nullable WriteLedger ledger,
      long first,
      Team team,
      int position) {}

  /** Connects to these members, and is ready to begin. */
  static DisturbedLoad connect(Part part, Cluster cluster, List<Endpoint> members, Time time)
      throws ClusterException, InterruptedException {
    Scenario scenario = part.scenario();
    String leader = Elections.await(cluster.control(), time, () -> false).leader();
    List<Endpoint> pinned =
        Pinning.assign(scenario.target(), members, leader, scenario.load().conns());
    Driver driver = ScenarioDrivers.open(scenario, cluster, !cluster.managed(), time);
    boolean open = false;
    Connections connections = null;
    try {
      connections = Connections.open(driver, part.team().share().of(pinned));
      DisturbedLoad load = new DisturbedLoad(part, cluster, driver, connections, pinned, time);
      open = true;
      return load;
    } finally {
      if (!open) {
        Optional.ofNullable(connections).ifPresent(Connections::close);
        driver.close();
      }
    }
  }

  Scenario scenario() {
    return scenario;
  }

  /** Whether each of its writes can be asked for afterwards. */
  boolean audited() {
    return ledger != null;
  }

  /** Index of the request behind its last one. */
  long next() {
    return loops.sent();
  }

  List<String> pinned() {
    return Pinning.describe(pinned);
  }

  /**
   * Begins.
   *
   * @param atNs reading of the clock that all loads count from
   */
  void begin(long atNs) {
    originNs = atNs;
    thread.start();
  }

  private void run(LoadLoop loop) {
    try {
      results.complete(loop.run());
    } catch (RuntimeException | Error e) {
      results.completeExceptionally(e);
    }
  }

  /** Lets it end; {@link #results} waits for that. */
  void end() {
    over = true;
  }

  /** What its requests measured. */
  LoopResult results() throws InterruptedException {
    try {
      return results.get().get(0);
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    }
  }

  @Override
  public void began(long atNs) {
    startedNs = atNs;
  }

  @Override
  public void ended(String member, Request request, long dueNs, Outcome outcome, long responseNs) {
    log.add(member, startedNs + dueNs - originNs, outcome, responseNs);
    if (ledger != null) {
      ledger.ended(AuditedKeys.number(request.key()), outcome);
    }
  }

  @Override
  public boolean patient() {
    return true;
  }

  @Override
  public Optional<StopReason> reasonToStop(long nowNs) {
    return over
        ? Optional.of(new StopReason(StopReason.Kind.DECIDED, "all is done"))
        : Optional.empty();
  }

  /** Ends it if that has not been done, and its connections. */
  @Override
  public void close() {
    over = true;
    thread.interrupt();
    connections.close();
    driver.close();
  }
}
