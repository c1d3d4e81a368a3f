package org.etcdbench.core.run.benchmark;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.LeftBehindException;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.OneCpuListener;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.SeriesBuffer;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.guard.OutOfMemory;
import org.etcdbench.core.run.guard.RunGuards;
import org.etcdbench.core.run.scenario.HeldCluster;
import org.etcdbench.core.run.scenario.InitialWarmup;
import org.etcdbench.core.run.scenario.MeasuredRows;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.run.scenario.Sessions;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.verdict.RunEnding;
import org.etcdbench.core.workers.Crew;
import org.jspecify.annotations.Nullable;

/**
 * Executes the runs of a plan. Each run reports a partial result before and after cleanup, and an
 * interruption or failure still returns everything measured so far.
 */
public final class Benchmark {
  private final Plan plan;
  private final Session session;
  private final ClusterProvider clusters;
  private final Time time;
  private final RunListener listener;
  private final MeasuredRows rows;
  private final PlannedRuns repetitions;
  private final ClusterPool pool;
  private final Replacements replacements;
  private final @Nullable Integer repetition;

  /**
   * Creates a benchmark that can be limited to one repetition.
   *
   * @param repetition the repetition to run, starting at 1; null to run all
   * @see Forks
   */
  public Benchmark(Plan plan, Session session, @Nullable Integer repetition) {
    this(
        plan,
        session,
        repetition,
        Replacements.of(plan, test -> repetition == null ? plan.maxReplacements() : 0));
  }

  Benchmark(Plan plan, Session session, @Nullable Integer repetition, Replacements replacements) {
    this.replacements = replacements;
    this.plan = plan;
    this.session = session;
    this.repetition = repetition;
    this.clusters = session.clusters();
    this.time = session.time();
    this.listener = session.listener();
    this.rows = MeasuredRows.of(plan, clusters.memberCpus(), plan.scenarios());
    Optional<ClusterProvider> oneCpu = PlannedRuns.oneCpuClusters(plan, session);
    this.repetitions = PlannedRuns.of(plan, session, oneCpu);
    this.pool = new ClusterPool(session, oneCpu, plan.freshMembers());
  }

  /**
   * The outcome of a benchmark.
   *
   * @param failure the user-facing error message; null if there was no failure
   */
  public record End(BenchResult result, @Nullable String failure) {
    /** Returns the user-facing error message, if the benchmark failed. */
    public Optional<String> failed() {
      return Optional.ofNullable(failure);
    }
  }

  /** Runs the benchmark. If interrupted, returns the results so far. */
  public End run() {
    return InTurn.run(List.of(this)).get(0);
  }

  /**
   * Starts the benchmark.
   *
   * @param alone false in a comparison of variants, which needs no estimate of cluster sizes
   */
  Execution begin(boolean alone) {
    Execution execution = new Execution(alone ? repetitions : PlannedRuns.only(plan));
    IntStream.rangeClosed(1, plan.repetitions())
        .filter(run -> repetition == null || run == repetition)
        .forEach(execution::add);
    return execution;
  }

  /** Starts one variant of a comparison with its first repetition; the caller may add more. */
  Execution beginFirstRepetition() {
    Execution execution = new Execution(PlannedRuns.only(plan));
    execution.addRepetition(1, plan.repetitions());
    return execution;
  }

  /** A benchmark in progress, which advances one turn at a time so that it can be interleaved. */
  final class Execution {
    private final Instant startedAt = time.now();
    private final List<RunOrder.Turn> order = new ArrayList<>();
    private final PlannedRuns planned;
    private int totalRuns;
    private int done;
    private int position;
    private @Nullable End end;

    private Execution(PlannedRuns planned) {
      this.planned = planned;
    }

    private void add(int run) {
      List<RunOrder.Turn> turns = RunOrder.of(planned, run, clusters.memberCpus());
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
    Optional<End> ended() {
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
    void stopAfter(End other) {
      ClusterException reason =
          new ClusterException("stopped because another benchmark ended early");
      pool.closeAfter(reason);
      String left = Failures.leftBehind(reason).orElse(null);
      end = new End(result(startedAt, other.result().status()), left);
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
      end = Failures.end(failure, status -> result(startedAt, status));
    }

    /** Whether the next run is measured at the same time as that of the other benchmarks. */
    boolean nextIsSideBySide() {
      return upcoming()
          .map(turn -> turn.entries().get(0).scenario())
          .flatMap(test -> clusters.memberCpus().filter(cpus -> cpus.sideBySide(test)))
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
            RunResult run = record(task, startedAt);
            listener.runEnded(task.entry().scenario(), run, result(startedAt, Status.PARTIAL));
            conclude(order.get(done - 1), List.of(run), upcoming());
          },
          failure -> abandon(task, failure));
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
      RunsInProgress inProgress =
          new RunsInProgress(
              rows,
              judged -> Sessions.result(session, plan, startedAt, Status.PARTIAL, judged),
              listener);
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
          RunResult run = turn.oneCpu() ? recordOnOneCpu(task) : record(task, startedAt);
          listener.runEnded(task.entry().scenario(), run, result(startedAt, Status.PARTIAL));
          runs.add(run);
        }
      } catch (ClusterException | InterruptedException | RuntimeException e) {
        tasks.forEach(task -> abandon(task, e));
        tasks.forEach(task -> restoreIfNotReplaced(task, series));
        if (runs.stream().noneMatch(Benchmark::interrupted)) {
          throw e;
        }
        // the interruption of the first run is what made a simultaneous one fail
      } catch (OutOfMemoryError e) {
        ClusterException failure = OutOfMemory.failure(e);
        tasks.forEach(task -> abandon(task, failure));
        throw failure;
      }
      return runs;
    }

    /** Closes the cluster of a failed turn, and keeps what a long run has saved. */
    private void abandon(RunTask task, Exception failure) {
      task.closeAfter(failure);
      Scenario test = task.entry().scenario();
      task.savedBeforeFailure().ifPresent(run -> rows.add(test, replacements.attachTo(test, run)));
    }

    /** Puts a spoiled run back into the result if its replacement could not be measured. */
    private void restoreIfNotReplaced(RunTask task, SeriesBuffer series) {
      Scenario test = task.entry().scenario();
      Optional<MeasuredRun> measured = task.measured();
      if (measured.isPresent() && replacements.withdraw(test, measured.get().run())) {
        rows.add(test, replacements.attachTo(test, measured.get()));
        series.release();
      }
    }

    /** Returns whether the turn must be measured again. A shared cluster is kept for that. */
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
        MeasuredRun run = task.result();
        ClusterPool.Loan loan = task.releaseCluster();
        if (!pool.keep(task.entry(), loan, run.run(), true)) {
          run = cleanedUp(run, loan.held());
        }
        ReplacedRun spoiled =
            new ReplacedRun(Objects.requireNonNull(reasons.get(task)), run.run(), null);
        replacements.replace(task.entry().scenario(), spoiled);
        listener.runReplaced(task.entry().scenario(), spoiled);
        totalRuns++;
      }
      return true;
    }

    /** Ends the benchmark if these runs were the last, or if no other may follow them. */
    private void conclude(RunOrder.Turn turn, List<RunResult> runs, Optional<RunOrder.Turn> next) {
      RunResult run = runs.get(0);
      // a short run can finish without noticing the interrupt
      if (runs.stream().anyMatch(Benchmark::interrupted)
          || (next.isPresent() && Thread.interrupted())) {
        endAfter(new InterruptedException());
        return;
      }
      if (runs.stream().map(RunEnding::new).anyMatch(RunEnding::outOfMemory)) {
        endAfter(OutOfMemory.failure());
        return;
      }
      Optional<String> lost = session.crew().flatMap(Crew::lost);
      if (lost.isPresent() && (next.isPresent() || has(run, Code.WORKER_LOST))) {
        end = new End(result(startedAt, Status.FAILED), lost.get());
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
        end = new End(result(startedAt, Status.FAILED), stopped + harm.get());
        return;
      }
      reportMilestone(turn, next);
      if (next.isEmpty()) {
        end = new End(result(startedAt, Status.COMPLETE), null);
      }
    }

    private void reportMilestone(RunOrder.Turn turn, Optional<RunOrder.Turn> next) {
      if (next.filter(then -> then.run() == turn.run()).isEmpty()) {
        listener.repetitionEnded(turn.run(), result(startedAt, Status.PARTIAL));
      } else if (turn.run() == 1 && turn.oneCpu() && !next.orElseThrow().oneCpu()) {
        listener.firstOneCpuRunsEnded(
            Sessions.result(session, plan, startedAt, Status.PARTIAL, rows.onlyOnOneCpu()));
      }
    }
  }

  private static boolean interrupted(RunResult run) {
    return has(run, Code.INTERRUPTED);
  }

  private static boolean has(RunResult run, Code code) {
    return run.findings().stream().anyMatch(finding -> finding.code() == code);
  }

  /** Adds a run to the result, and keeps its cluster for the next run or closes it. */
  private RunResult record(RunTask task, Instant startedAt)
      throws ClusterException, InterruptedException {
    Scenario scenario = task.entry().scenario();
    MeasuredRun run = replacements.attachTo(scenario, task.result());
    rows.add(scenario, run);
    flagDivergedData(run.run());
    listener.runMeasured(scenario, run.run(), result(startedAt, Status.PARTIAL));
    boolean reusesCluster = task.reusesCluster();
    ClusterPool.Loan loan = task.releaseCluster();
    if (pool.keep(task.entry(), loan, run.run(), reusesCluster)) {
      return run.run();
    }
    MeasuredRun cleanedUp = cleanedUp(run, loan.held());
    rows.replaceLast(scenario, cleanedUp);
    return cleanedUp.run();
  }

  /** Like {@link #record}. An interrupted run is dropped, because it has no matching pair. */
  private RunResult recordOnOneCpu(RunTask task) throws ClusterException, InterruptedException {
    MeasuredRun measured = task.result();
    boolean reusesCluster = task.reusesCluster();
    ClusterPool.Loan loan = task.releaseCluster();
    if (!pool.keep(task.entry(), loan, measured.run(), reusesCluster)) {
      measured = cleanedUp(measured, loan.held());
    }
    if (!interrupted(measured.run())) {
      rows.addOnOneCpu(task.entry().scenario(), measured.run());
    }
    return measured.run();
  }

  /** Flags earlier runs on a shared cluster, because the data may have diverged in any of them. */
  private void flagDivergedData(RunResult last) {
    last.sharing()
        .filter(shared -> has(last, Code.DATA_DIFFERS))
        .ifPresent(
            shared ->
                rows.note(
                    new Finding(
                        Code.DATA_DIFFERS,
                        "members had different data after the last test on this cluster; any of its tests may be affected"),
                    run ->
                        run.sharing()
                            .filter(other -> other.cluster() == shared.cluster())
                            .filter(other -> other.place() < shared.place())
                            .isPresent()));
  }

  private MeasuredRun cleanedUp(MeasuredRun measured, HeldCluster held) {
    try {
      MeasuredRun run = measured;
      for (String left : held.cleanUpAndClose(interrupted(measured.run()))) {
        run = run.with(new Finding(Code.AFTERMATH, left));
      }
      return run;
    } catch (ClusterException e) {
      // the measurements remain valid, but report the failed cleanup immediately
      String left = String.valueOf(e.getMessage());
      listener.aftermath(left);
      MeasuredRun run = measured.with(new Finding(Code.LEFT_BEHIND, left));
      if (e instanceof LeftBehindException besides) {
        for (String done : besides.aftermath()) {
          run = run.with(new Finding(Code.AFTERMATH, done));
        }
      }
      return run;
    }
  }

  private BenchResult result(Instant startedAt, Status status) {
    boolean onlyExtraRuns = repetition != null && repetitions.tests(repetition).isEmpty();
    return Sessions.result(
        session, plan, startedAt, status, onlyExtraRuns ? rows.onlyOnOneCpu() : rows.judged());
  }
}
