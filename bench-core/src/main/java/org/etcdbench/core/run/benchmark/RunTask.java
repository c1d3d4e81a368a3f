package org.etcdbench.core.run.benchmark;

import java.util.Objects;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.SharedCluster;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.checks.ClusterEdges;
import org.etcdbench.core.run.guard.OutOfMemory;
import org.etcdbench.core.run.scenario.Lockstep;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.run.scenario.RunContext;
import org.etcdbench.core.run.scenario.Sessions;
import org.jspecify.annotations.Nullable;

/**
 * One run, from acquiring its cluster to its last iteration. Stores failures instead of throwing
 * them, because it may run on its own thread.
 */
final class RunTask {

  private final Plan plan;
  private final Session session;
  private final ClusterPool pool;
  private final RunOrder.Entry entry;
  private final Optional<RunOrder.Entry> next;
  private final RunsInProgress inProgress;
  private ClusterPool.@Nullable Loan loan;
  private @Nullable MeasuredRun measured;
  private @Nullable Exception failure;

  /**
   * Creates a task.
   *
   * @param next the run that will reuse this run's cluster, if any
   */
  RunTask(
      Plan plan,
      Session session,
      ClusterPool pool,
      RunOrder.Entry entry,
      Optional<RunOrder.Entry> next,
      RunsInProgress inProgress) {
    this.plan = plan;
    this.session = session;
    this.pool = pool;
    this.entry = entry;
    this.next = next;
    this.inProgress = inProgress;
  }

  /**
   * Measures the run.
   *
   * @param position its position among all runs, starting at 1
   */
  void measure(int position, int total, RunListener listener, Lockstep lockstep) {
    try {
      listener.runStarted(entry.scenario(), entry.run(), position, total);
      ClusterPool.Loan taken = pool.take(entry);
      loan = taken;
      ClusterEdges edges =
          new ClusterEdges(taken.cluster(), session.time(), taken.left(), reusesCluster());
      MeasuredRun run =
          Sessions.execute(
              session.reportingTo(listener),
              plan,
              entry.scenario(),
              entry.run(),
              position,
              taken.held(),
              new RunContext(edges, lockstep, entry.oneCpu(), inProgress.of(entry)),
              LoadWatch.NONE);
      SharedCluster place = taken.place();
      measured = place == null ? run : run.on(place);
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      failure = e;
    } catch (OutOfMemoryError e) {
      failure = OutOfMemory.failure(e);
    } finally {
      lockstep.end();
    }
  }

  RunOrder.Entry entry() {
    return entry;
  }

  /** Whether the next run will reuse this run's cluster. */
  boolean reusesCluster() {
    return loan != null && ClusterPool.reusesCluster(loan, entry, next);
  }

  /** Whether the run failed or was interrupted. */
  boolean endedEarly() {
    return measured == null || measured.run().has(Finding.Code.INTERRUPTED);
  }

  /** Returns the measurements; empty if the run failed. */
  Optional<MeasuredRun> measured() {
    return Optional.ofNullable(measured);
  }

  /** The last save of a long run that failed; empty for any other run. */
  Optional<MeasuredRun> savedBeforeFailure() {
    return measured == null ? inProgress.saved(entry.scenario()) : Optional.empty();
  }

  void correct(MeasuredRun corrected) {
    measured = corrected;
  }

  /** Returns the measurements, or throws the stored failure. */
  MeasuredRun result() throws ClusterException, InterruptedException {
    if (failure instanceof ClusterException cluster) {
      throw cluster;
    }
    if (failure instanceof InterruptedException interrupted) {
      throw interrupted;
    }
    if (failure instanceof RuntimeException unexpected) {
      throw unexpected;
    }
    return Objects.requireNonNull(measured, "the run's thread ended with an error");
  }

  /** Transfers ownership of the cluster to the caller. */
  ClusterPool.Loan releaseCluster() {
    ClusterPool.Loan released = Objects.requireNonNull(loan);
    loan = null;
    return released;
  }

  /** Closes the cluster unless it was released. */
  void closeAfter(Exception cause) {
    if (loan != null) {
      releaseCluster().held().closeAfter(cause);
    }
  }
}
