package org.etcdbench.core.run.benchmark;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.LeftBehindException;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ReplacedRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.SeriesBuffer;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.scenario.HeldCluster;
import org.etcdbench.core.run.scenario.MeasuredRows;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.run.scenario.Sessions;
import org.etcdbench.core.scenario.Scenario;

/** Adds the runs of a benchmark to its result, or sets them aside, and releases their clusters. */
final class RunRecorder {
  private final Benchmark benchmark;
  private final RunListener listener;
  private final Replacements replacements;
  private final ClusterPool pool;
  private final boolean onlyExtraRuns;
  private final MeasuredRows rows;
  private final Instant startedAt;

  RunRecorder(Benchmark benchmark, ClusterPool pool, boolean onlyExtraRuns) {
    Plan plan = benchmark.plan();
    Session session = benchmark.session();
    this.benchmark = benchmark;
    this.listener = session.listener();
    this.replacements = benchmark.replacements();
    this.pool = pool;
    this.onlyExtraRuns = onlyExtraRuns;
    this.rows = MeasuredRows.of(plan, session.clusters().memberCpus(), plan.scenarios());
    this.startedAt = session.time().now();
  }

  BenchResult result(Status status) {
    return result(status, onlyExtraRuns ? rows.onlyOnOneCpu() : rows.judged());
  }

  BenchResult extraRuns() {
    return result(Status.PARTIAL, rows.onlyOnOneCpu());
  }

  private BenchResult result(Status status, List<ScenarioResult> judged) {
    return Sessions.result(benchmark.session(), benchmark.plan(), startedAt, status, judged);
  }

  RunsInProgress beginTurn() {
    return new RunsInProgress(rows, judged -> result(Status.PARTIAL, judged), listener);
  }

  /** Adds a run to the result, and keeps its cluster for the next run or closes it. */
  RunResult record(RunTask task) throws ClusterException, InterruptedException {
    RunResult run = task.entry().oneCpu() ? recordOnOneCpu(task) : recordTest(task);
    listener.runEnded(task.entry().scenario(), run, result(Status.PARTIAL));
    return run;
  }

  private RunResult recordTest(RunTask task) throws ClusterException, InterruptedException {
    Scenario scenario = task.entry().scenario();
    MeasuredRun run = replacements.attachTo(scenario, task.result());
    rows.add(scenario, run);
    flagDivergedData(run.run());
    listener.runMeasured(scenario, run.run(), result(Status.PARTIAL));
    Optional<MeasuredRun> cleanedUp = release(task, run, task.reusesCluster());
    cleanedUp.ifPresent(last -> rows.replaceLast(scenario, last));
    return cleanedUp.orElse(run).run();
  }

  /** An interrupted run is dropped, because it has no matching pair. */
  private RunResult recordOnOneCpu(RunTask task) throws ClusterException, InterruptedException {
    MeasuredRun measured = task.result();
    RunResult run = release(task, measured, task.reusesCluster()).orElse(measured).run();
    if (!run.has(Code.INTERRUPTED)) {
      rows.addOnOneCpu(task.entry().scenario(), run);
    }
    return run;
  }

  /** Holds a spoiled run until its replacement exists. A shared cluster is kept for that. */
  void setAside(RunTask task, Finding reason) throws ClusterException, InterruptedException {
    MeasuredRun measured = task.result();
    RunResult run = release(task, measured, /* reusesCluster= */ true).orElse(measured).run();
    ReplacedRun spoiled = new ReplacedRun(reason, run, null);
    replacements.replace(task.entry().scenario(), spoiled);
    listener.runReplaced(task.entry().scenario(), spoiled);
  }

  /** Closes the cluster of a failed turn, and keeps what a long run has saved. */
  void abandon(RunTask task, Exception failure) {
    task.closeAfter(failure);
    Scenario test = task.entry().scenario();
    task.savedBeforeFailure().ifPresent(run -> rows.add(test, replacements.attachTo(test, run)));
  }

  /** Puts a spoiled run back into the result if its replacement could not be measured. */
  void restoreIfNotReplaced(RunTask task, SeriesBuffer series) {
    Scenario test = task.entry().scenario();
    Optional<MeasuredRun> measured = task.measured();
    if (measured.isPresent() && replacements.withdraw(test, measured.get().run())) {
      rows.add(test, replacements.attachTo(test, measured.get()));
      series.release();
    }
  }

  /** Flags earlier runs on a shared cluster, because the data may have diverged in any of them. */
  private void flagDivergedData(RunResult last) {
    last.sharing()
        .filter(shared -> last.has(Code.DATA_DIFFERS))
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

  /** Returns the run with the findings of its cleanup; empty if the pool has kept its cluster. */
  private Optional<MeasuredRun> release(RunTask task, MeasuredRun run, boolean reusesCluster) {
    ClusterPool.Loan loan = task.releaseCluster();
    return pool.keep(task.entry(), loan, run.run(), reusesCluster)
        ? Optional.empty()
        : Optional.of(cleanedUp(run, loan.held()));
  }

  private MeasuredRun cleanedUp(MeasuredRun measured, HeldCluster held) {
    try {
      MeasuredRun run = measured;
      for (String left : held.cleanUpAndClose(measured.run().has(Code.INTERRUPTED))) {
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
}
