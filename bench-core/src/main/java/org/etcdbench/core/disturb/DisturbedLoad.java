package org.etcdbench.core.disturb;

import com.google.common.base.Throwables;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.load.LoadLoop;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.run.guard.GuardMonitor;
import org.etcdbench.core.run.load.ActiveLoad;
import org.etcdbench.core.run.load.DriverOpener;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.workers.Order;
import org.etcdbench.core.workers.SharedLoad;
import org.etcdbench.core.workers.Team;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Workload;
import org.jspecify.annotations.Nullable;

/**
 * One of the loads on a disturbed cluster, on its own thread. It continues through outages, and
 * logs every request.
 */
final class DisturbedLoad implements LoadWatch, AutoCloseable {

  private final Part part;
  private final long originNs;
  private final ActiveLoad load;
  private final CompletableFuture<List<LoopResult>> results = new CompletableFuture<>();
  private final Thread thread;
  private volatile long startedNs;
  private volatile long lastSuccessNs;
  private volatile boolean over;

  /**
   * The requests to send and where to record them.
   *
   * @param prefix the key prefix, appended to the cluster's
   * @param ledger records audited writes; null if the load is not audited
   * @param first the index of the first request
   * @param team the workers that send the load
   * @param position the number of times that the loads have been started
   */
  record Part(
      Scenario scenario,
      String prefix,
      RequestLog log,
      @Nullable WriteLedger ledger,
      long first,
      Team team,
      int position) {}

  /**
   * Connects to the given members, without sending anything yet.
   *
   * @param originNs the clock reading from which request times are counted
   */
  DisturbedLoad(
      Part part, DriverOpener driver, List<Endpoint> members, GuardMonitor monitor, long originNs)
      throws ClusterException, InterruptedException {
    this.part = part;
    this.originNs = originNs;
    this.lastSuccessNs = originNs;
    Scenario scenario = part.scenario();
    String keyPrefix = monitor.guards().cluster().keyPrefix();
    Workload workload = new Workload(scenario, keyPrefix + part.prefix(), part.team().share());
    this.load =
        ActiveLoad.connected(
            new ActiveLoad.Spec(scenario, workload, 1, this, Plan.LONGEST_RUN, part.first()),
            driver,
            members,
            monitor);
    load.startApiServers(monitor.guards().cluster());
    Order order =
        new Order(
            new SharedLoad(
                part.position(), scenario, 1, keyPrefix, 0, Plan.LONGEST_RUN, List.of(), true),
            load.pinned(),
            IterationResult.Kind.MEASUREMENT,
            1,
            new IterationLength.Time(Plan.LONGEST_RUN));
    try {
      LoadLoop loop =
          part.team()
              .prepare(
                  order,
                  load.limits(),
                  agreed -> load.loop(order, agreed),
                  seen -> part.log().addAll(seen, order.members(), startedNs - originNs));
      this.thread = new Thread(() -> run(loop), "load-" + scenario.operation().label());
    } catch (ClusterException | InterruptedException e) {
      load.close();
      throw e;
    }
    thread.setDaemon(true);
  }

  ActiveLoad load() {
    return load;
  }

  /** Whether its writes are audited afterwards. */
  boolean audited() {
    return part.ledger() != null;
  }

  boolean succeededSince(long sinceNs) {
    return lastSuccessNs - sinceNs > 0;
  }

  void begin() {
    thread.start();
  }

  private void run(LoadLoop loop) {
    try {
      results.complete(loop.run());
    } catch (RuntimeException | Error e) {
      results.completeExceptionally(e);
    }
  }

  /** Requests a stop; {@link #results} waits for it. */
  void end() {
    over = true;
  }

  LoopResult results() throws InterruptedException {
    try {
      return results.get().get(0);
    } catch (ExecutionException e) {
      Throwables.throwIfInstanceOf(Objects.requireNonNull(e.getCause()), OutOfMemoryError.class);
      throw new CompletionException(e.getCause());
    }
  }

  @Override
  public void began(long atNs) {
    startedNs = atNs;
  }

  @Override
  public void ended(String member, Request request, long dueNs, Outcome outcome, long responseNs) {
    part.log().add(member, startedNs + dueNs - originNs, outcome, responseNs);
    if (outcome == Outcome.OK) {
      lastSuccessNs = startedNs + dueNs + responseNs;
    }
    WriteLedger ledger = part.ledger();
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
        ? Optional.of(new StopReason(StopReason.Kind.DECIDED, "all events have finished"))
        : Optional.empty();
  }

  @Override
  public void close() {
    over = true;
    thread.interrupt();
    load.close();
  }
}
