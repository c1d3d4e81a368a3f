package org.etcdbench.core.workers;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.load.LoadLoop;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.StopReason;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.WorkerResults;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.workload.WorkerShare;

/**
 * Coordinates the workers of one run from the first worker, or runs the load in a single process.
 * Not thread-safe.
 */
public final class Team {
  private final Optional<Crew> crew;
  private final WorkerShare share;
  private final Map<Integer, WorkerReport> last = new TreeMap<>();
  private final Map<Integer, WorkerResults.Worker> measured = new TreeMap<>();
  private long spreadNs;

  /** Uses as many of the crew's workers as the scenario can occupy. */
  public Team(Optional<Crew> crew, Scenario scenario) {
    this.crew = crew;
    this.share =
        new WorkerShare(
            0, SharedLoad.senders(scenario, crew.map(all -> all.seat().workers()).orElse(1)));
  }

  /** This process's share of the load. */
  public WorkerShare share() {
    return share;
  }

  /**
   * Waits until all workers are ready for an iteration.
   *
   * @param own creates this process's loop
   * @param followed receives each other worker's per-request observations
   * @return a loop that runs all workers and merges their results
   * @throws ClusterException if a worker is lost
   */
  public LoadLoop prepare(
      Order order, Limits limits, Function<Limits, LoadLoop> own, Consumer<ByteBuffer> followed)
      throws ClusterException, InterruptedException {
    if (crew.isEmpty()) {
      return own.apply(limits);
    }
    Round round = crew.get().nextRound();
    try {
      round.order(order);
    } catch (ClusterException e) {
      failed(e);
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (lost().isPresent()) {
      throw new ClusterException(lost().orElseThrow().message());
    }
    return () -> run(round, order, limits, own, followed);
  }

  /** Fails the run, unless the exception was caused by an interrupt. */
  private void failed(ClusterException e) {
    if (!Thread.currentThread().isInterrupted()) {
      crew.orElseThrow().fail(String.valueOf(e.getMessage()));
    }
  }

  /** Runs the round. After a failed start, the loop stops immediately with the reason. */
  private List<LoopResult> run(
      Round round,
      Order order,
      Limits limits,
      Function<Limits, LoadLoop> own,
      Consumer<ByteBuffer> followed) {
    LoadLoop loop = own.apply(limits.agreedBy(round::agreed));
    long apartNs = 0;
    try {
      apartNs = round.begin() + round.sawStartWithinNs(0);
    } catch (ClusterException e) {
      failed(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    List<List<LoopResult>> all = new ArrayList<>(List.of(loop.run()));
    if (all.get(0).stream().anyMatch(LoopResult::interrupted)) {
      round.stop();
    }
    note(order, 0, all.get(0), apartNs);
    try {
      for (int i = 1; i < share.workers(); i++) {
        Optional<WorkerReport> report = round.awaitReport(i);
        if (report.isPresent()) {
          last.put(i, report.get());
          all.add(report.get().windows());
          followed.accept(report.get().followed());
          note(order, i, report.get().windows(), report.get().lateNs() + round.sawStartWithinNs(i));
        }
      }
      round.clear();
    } catch (ClusterException e) {
      failed(e);
    } catch (InterruptedException e) {
      round.stop();
      Thread.currentThread().interrupt();
    }
    if (all.size() < share.workers() || last.values().stream().anyMatch(WorkerReport::lateWrites)) {
      limits.lateWrites().expect();
    }
    return ResultMerger.of(
        all,
        Thread.interrupted()
            ? Optional.of(StopReason.interrupted())
            : lost().map(why -> new StopReason(StopReason.Kind.WORKER_LOST, why.message())),
        order.length().exact());
  }

  private void note(Order order, int index, List<LoopResult> windows, long apartNs) {
    if (order.kind() == IterationResult.Kind.MEASUREMENT) {
      spreadNs = Math.max(spreadNs, apartNs);
      List<OutcomeResult> outcomes =
          windows.stream().flatMap(window -> window.recording().outcomes().stream()).toList();
      measured.merge(
          index,
          new WorkerResults.Worker(
              index + 1,
              crew.orElseThrow().host(index),
              outcomes.stream().mapToLong(OutcomeResult::count).sum(),
              Latency.merge(
                  outcomes.stream()
                      .filter(one -> one.outcome() == Outcome.OK)
                      .map(OutcomeResult::response)
                      .toList())),
          WorkerResults.Worker::plus);
    }
  }

  /** A finding if a worker was lost. */
  public Optional<Finding> lost() {
    return crew.flatMap(Crew::lost).map(why -> new Finding(Finding.Code.WORKER_LOST, why));
  }

  /** The number of requests that the other workers reported sending. */
  public long sentByOthers() {
    return last.values().stream().mapToLong(WorkerReport::sent).sum();
  }

  /** The other workers' findings, prefixed with their names. */
  public List<Finding> findings() {
    List<Finding> all = new ArrayList<>();
    last.forEach(
        (index, report) ->
            report
                .findings()
                .forEach(
                    one ->
                        all.add(
                            new Finding(
                                one.code(),
                                crew.orElseThrow().name(index) + ": " + one.message()))));
    return all;
  }

  /** The results per worker; empty for a single process. */
  public Optional<WorkerResults> results() {
    return crew.map(
        all -> new WorkerResults(all.seat().workers(), spreadNs, List.copyOf(measured.values())));
  }
}
