package org.etcdbench.core.run.benchmark;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.result.BenchResult.Status;

/**
 * Interleaves benchmarks of the same tests, such as on two etcd versions. The order reverses in
 * each repetition (A B B A), so that drift in machine speed affects all of them equally. Tests that
 * run side by side start in that order too.
 */
public final class InTurn {
  private InTurn() {}

  /**
   * Runs the benchmarks. An interrupt or any failure ends all of them with their results so far.
   *
   * @param benchmarks at least one, none yet started; the first warms up the generator
   * @return the outcomes, in the same order
   */
  public static List<Benchmark.End> run(List<Benchmark> benchmarks) {
    return execute(
        benchmarks.stream().map(one -> one.begin(benchmarks.size() == 1)).toList(), all -> {});
  }

  /**
   * Like {@link #run(List)}, but adds one repetition after the other to all of them for as long as
   * the schedule asks for more. The schedule receives the result of the first benchmark.
   */
  public static List<Benchmark.End> run(
      List<Benchmark> benchmarks, RepeatedBenchmark.Schedule schedule) {
    return execute(
        benchmarks.stream().map(Benchmark::beginFirstRepetition).toList(),
        all -> {
          int done = all.get(0).repetition();
          int expected = schedule.expectedRuns(all.get(0).ended().orElseThrow().result(), done);
          if (expected > done) {
            all.forEach(execution -> execution.addRepetition(done + 1, expected));
            all.get(0).endIfInterrupted();
          }
        });
  }

  private static List<Benchmark.End> execute(
      List<Execution> executions, Consumer<List<Execution>> whenComplete) {
    try {
      executions.get(0).warmUp();
      Optional<Benchmark.End> early = early(executions);
      while (early.isEmpty() && !allEnded(executions)) {
        takeTurns(executions);
        early = early(executions);
        if (early.isEmpty() && allEnded(executions)) {
          whenComplete.accept(executions);
          early = early(executions);
        }
      }
      early.ifPresent(end -> stop(executions, end));
    } catch (RuntimeException e) {
      executions.forEach(execution -> execution.closeAfter(e));
      throw e;
    }
    return executions.stream().flatMap(execution -> execution.ended().stream()).toList();
  }

  private static boolean allEnded(List<Execution> executions) {
    return executions.stream().allMatch(execution -> execution.ended().isPresent());
  }

  private static void takeTurns(List<Execution> executions) {
    List<Execution> order = new ArrayList<>(executions);
    if (executions.get(0).repetition() % 2 == 0) {
      Collections.reverse(order);
    }
    if (order.stream().allMatch(Execution::nextIsSideBySide)) {
      sideBySide(order);
      return;
    }
    for (Execution execution : order) {
      if (early(executions).isEmpty() && execution.ended().isEmpty()) {
        execution.turn();
      }
    }
  }

  /** Measures the next run of every benchmark at the same time. */
  private static void sideBySide(List<Execution> order) {
    List<SimultaneousRuns.Slot> slots = order.stream().map(Execution::beginSideBySide).toList();
    SimultaneousRuns simultaneous = new SimultaneousRuns(slots);
    try {
      simultaneous.measure(false);
      for (int i = 0; i < order.size() && early(order).isEmpty(); i++) {
        order.get(i).finishSideBySide(simultaneous, slots.get(i).task());
      }
    } finally {
      ClusterException reason = new ClusterException("another benchmark ended early");
      slots.forEach(slot -> slot.task().closeAfter(reason));
    }
  }

  /** Returns the first outcome that is incomplete, if any. */
  private static Optional<Benchmark.End> early(List<Execution> executions) {
    return executions.stream()
        .flatMap(execution -> execution.ended().stream())
        .filter(end -> end.result().status() != Status.COMPLETE)
        .findFirst();
  }

  private static void stop(List<Execution> executions, Benchmark.End early) {
    executions.stream()
        .filter(execution -> execution.ended().isEmpty())
        .forEach(execution -> execution.stopAfter(early));
  }
}
