package org.etcdbench.core.run.benchmark;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.OneCpuListener;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.SeriesBuffer;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.guard.OutOfMemory;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.run.scenario.InitialWarmup;
import org.etcdbench.core.verdict.RunEnding;
import org.etcdbench.core.workers.Crew;
import org.jspecify.annotations.Nullable;

/** A benchmark in progress, which advances one turn at a time so that it can be interleaved. */
final class Execution {
  private final Plan plan;
  private final Session session;
  private final RunListener listener;
  private final Replacements replacements;
  private final PlannedRuns planned;
  private final ClusterPool pool;
  private final RunRecorder recorder;
  private final List<RunOrder.Turn> order = new ArrayList<>();
  private int totalRuns;
  private int done;
  private int position;
  private Benchmark.@Nullable End end;

  /**
   * Starts without any repetition.
   *
   * @param alone false in a comparison of variants, which needs no estimate of cluster sizes
   */
  Execution(Benchmark benchmark, boolean alone) {
    this.plan = benchmark.plan();
    this.session = benchmark.session();
    this.listener = session.listener();
    this.replacements = benchmark.replacements();
    Optional<ClusterProvider> oneCpu =
        alone ? PlannedRuns.oneCpuClusters(plan, session) : Optional.empty();
    this.planned = PlannedRuns.of(plan, session, oneCpu);
    this.pool = new ClusterPool(session, oneCpu, plan.freshMembers());
    Integer only = benchmark.repetition();
    this.recorder = new RunRecorder(benchmark, pool, only != null && planned.tests(only).isEmpty());
  }

  void add(int run) {
    List<RunOrder.Turn> turns = RunOrder.of(planned, run, session.clusters().memberCpus());
    order.addAll(turns);
    totalRuns += turns.stream().mapToInt(turn -> turn.entries().size()).sum();
  }

  /** Continues after the last repetition, with number {@code run} of about {@code expected}. */
  void addRepetition(int run, int expected) {
    add(run);
    totalRuns = position + planned.runs(run - 1, expected);
    end = null;
  }

  /** Returns the outcome; empty while runs remain. */
  Optional<Benchmark.End> ended() {
    return Optional.ofNullable(end);
  }

  /** Returns the number of the next repetition, starting at 1. */
  int repetition() {
    return order.get(Math.min(done, order.size() - 1)).run();
  }

  /** Warms up the load generator for all benchmarks in this process. */
  void warmUp() {
    RunOrder.Entry first = order.get(0).entries().get(0);
    InitialWarmup warmup = new InitialWarmup(plan, session, Estimate.ofRuns(plan));
    guard(
        () ->
            warmup.run(
                new InitialWarmup.FirstRun(
                    first.scenario().members(), first.oneCpu(), () -> pool.prepare(first))));
  }

  /** Executes the next run and the runs that share its cluster. */
  void turn() {
    guard(this::runTurn);
  }

  /** Ends with the results so far if an interrupt is pending, which a short run could miss. */
  void endIfInterrupted() {
    if (Thread.interrupted()) {
      endAfter(new InterruptedException());
    }
  }

  /** Stops with the results so far, because another benchmark ended early. */
  void stopAfter(Benchmark.End other) {
    ClusterException reason = new ClusterException("stopped because another benchmark ended early");
    pool.closeAfter(reason);
    String left = Failures.leftBehind(reason).orElse(null);
    end = new Benchmark.End(recorder.result(other.result().status()), left);
  }

  /** Closes all open clusters after a failure. */
  void closeAfter(Exception failure) {
    pool.closeAfter(failure);
  }

  private interface Part {
    void run() throws ClusterException, InterruptedException;
  }

  private void guard(Part part) {
    guard(part, failure -> {});
  }

  private void guard(Part part, Consumer<Exception> closeOwnCluster) {
    try {
      part.run();
    } catch (ClusterException | InterruptedException e) {
      closeOwnCluster.accept(e);
      endAfter(e);
    } catch (OutOfMemoryError e) {
      ClusterException failure = OutOfMemory.failure(e);
      closeOwnCluster.accept(failure);
      endAfter(failure);
    }
  }

  private void endAfter(Exception failure) {
    pool.closeAfter(failure);
    end = Failures.end(failure, recorder::result);
  }

  /** Whether the next run is measured at the same time as that of the other benchmarks. */
  boolean nextIsSideBySide() {
    return upcoming()
        .map(turn -> turn.entries().get(0).scenario())
        .flatMap(test -> session.clusters().memberCpus().filter(cpus -> cpus.sideBySide(test)))
        .isPresent();
  }

  /** Prepares the next run, which the caller measures and passes to {@link #finishSideBySide}. */
  SimultaneousRuns.Slot beginSideBySide() {
    RunOrder.Turn turn = order.get(done++);
    return slots(turn, listener).get(0);
  }

  /** Records a run without replacing it: a slow generator affects all variants equally. */
  void finishSideBySide(SimultaneousRuns simultaneous, RunTask task) {
    guard(
        () -> {
          simultaneous.report(task);
          RunResult run = recorder.record(task);
          conclude(order.get(done - 1), List.of(run), upcoming());
        },
        failure -> recorder.abandon(task, failure));
  }

  private Optional<RunOrder.Turn> upcoming() {
    return order.stream().skip(done).findFirst();
  }

  private void runTurn() throws ClusterException, InterruptedException {
    boolean reusesCluster = true;
    while (reusesCluster && end == null && !nextIsSideBySide()) {
      RunOrder.Turn turn = order.get(done++);
      Optional<RunOrder.Turn> next = upcoming();
      conclude(turn, execute(turn), next);
      reusesCluster =
          plan.freshMembers() == FreshMembers.REPETITION
              && next.filter(then -> !Collections.disjoint(then.clusters(), turn.clusters()))
                  .isPresent();
    }
  }

  private List<SimultaneousRuns.Slot> slots(RunOrder.Turn turn, RunListener reportsTo) {
    List<SimultaneousRuns.Slot> slots = new ArrayList<>();
    RunsInProgress inProgress = recorder.beginTurn();
    for (RunOrder.Entry entry : turn.entries()) {
      RunTask task =
          new RunTask(
              plan,
              session,
              pool,
              entry,
              upcoming().flatMap(then -> then.onClusterOf(entry)),
              inProgress);
      slots.add(new SimultaneousRuns.Slot(task, reportsTo, ++position, totalRuns));
    }
    return slots;
  }

  private List<RunResult> execute(RunOrder.Turn turn)
      throws ClusterException, InterruptedException {
    boolean replaceable = replacements.availableFor(turn);
    SeriesBuffer series = new SeriesBuffer(listener);
    RunListener reportsTo = turn.oneCpu() ? new OneCpuListener(listener) : listener;
    List<SimultaneousRuns.Slot> slots = slots(turn, replaceable ? series : reportsTo);
    List<RunTask> tasks = slots.stream().map(SimultaneousRuns.Slot::task).toList();
    SimultaneousRuns simultaneous = new SimultaneousRuns(slots);
    simultaneous.measure(!turn.oneCpu());
    List<RunResult> runs = new ArrayList<>();
    try {
      if (replaceable && setAsideIfSpoiled(simultaneous, tasks)) {
        return execute(turn);
      }
      for (RunTask task : tasks) {
        simultaneous.report(task);
        series.release();
        runs.add(recorder.record(task));
      }
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      tasks.forEach(task -> recorder.abandon(task, e));
      tasks.forEach(task -> recorder.restoreIfNotReplaced(task, series));
      if (runs.stream().noneMatch(run -> run.has(Code.INTERRUPTED))) {
        throw e;
      }
      // the interruption of the first run is what made a simultaneous one fail
    } catch (OutOfMemoryError e) {
      ClusterException failure = OutOfMemory.failure(e);
      tasks.forEach(task -> recorder.abandon(task, failure));
      throw failure;
    }
    return runs;
  }

  /** Returns whether the turn must be measured again. */
  private boolean setAsideIfSpoiled(SimultaneousRuns simultaneous, List<RunTask> tasks)
      throws ClusterException, InterruptedException {
    Map<RunTask, Finding> reasons = replacements.reasons(tasks);
    boolean ending =
        Thread.currentThread().isInterrupted() || session.crew().flatMap(Crew::lost).isPresent();
    if (reasons.isEmpty() || ending) {
      return false;
    }
    for (RunTask task : tasks) {
      simultaneous.report(task);
      recorder.setAside(task, Objects.requireNonNull(reasons.get(task)));
      totalRuns++;
    }
    return true;
  }

  /** Ends the benchmark if these runs were the last, or if no other may follow them. */
  private void conclude(RunOrder.Turn turn, List<RunResult> runs, Optional<RunOrder.Turn> next) {
    // a short run can finish without noticing the interrupt
    if (runs.stream().anyMatch(one -> one.has(Code.INTERRUPTED))
        || (next.isPresent() && Thread.interrupted())) {
      endAfter(new InterruptedException());
      return;
    }
    if (runs.stream().map(RunEnding::new).anyMatch(RunEnding::outOfMemory)) {
      endAfter(OutOfMemory.failure());
      return;
    }
    RunResult run = runs.get(0);
    Optional<String> lost = session.crew().flatMap(Crew::lost);
    if (lost.isPresent() && (next.isPresent() || run.has(Code.WORKER_LOST))) {
      end = new Benchmark.End(recorder.result(Status.FAILED), lost.get());
      return;
    }
    if (!run.lostHosts().isEmpty()) {
      endAfter(new ClusterException(Replacements.lostHosts(run)));
      return;
    }
    Optional<String> harm = RunGuards.harmToOtherClients(run, plan.stopRules());
    if (harm.isPresent() && next.isPresent()) {
      String when = run.iterations().isEmpty() ? "before" : "after";
      String stopped = "stopped " + when + " run " + position + " of " + totalRuns;
      end = new Benchmark.End(recorder.result(Status.FAILED), stopped + harm.get());
      return;
    }
    reportMilestone(turn, next);
    if (next.isEmpty()) {
      end = new Benchmark.End(recorder.result(Status.COMPLETE), null);
    }
  }

  private void reportMilestone(RunOrder.Turn turn, Optional<RunOrder.Turn> next) {
    if (next.filter(then -> then.run() == turn.run()).isEmpty()) {
      listener.repetitionEnded(turn.run(), recorder.result(Status.PARTIAL));
    } else if (turn.run() == 1 && turn.oneCpu() && !next.orElseThrow().oneCpu()) {
      listener.firstOneCpuRunsEnded(recorder.extraRuns());
    }
  }
}
