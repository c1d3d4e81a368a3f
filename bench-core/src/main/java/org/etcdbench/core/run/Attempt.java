package org.etcdbench.core.run;

import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.SharedCluster;
import org.etcdbench.core.verdict.ClusterEdges;
import org.jspecify.annotations.Nullable;

/**
 * One run, from taking its cluster to its last iteration. It keeps its outcome instead of throwing,
 * because it may be measured on a thread of its own.
 */
final class Attempt {

  private final Plan plan;
  private final Session session;
  private final Sharing sharing;
  private final RunOrder.Entry entry;
  private final Optional<RunOrder.Entry> next;
  private Sharing.@Nullable Lent lent;
  private @Nullable MeasuredRun measured;
  private @Nullable Exception failure;

  /**
   * A run that has not started.
   *
   * @param next the run that is meant to use its cluster afterwards, if any
   */
  Attempt(
      Plan plan,
      Session session,
      Sharing sharing,
      RunOrder.Entry entry,
      Optional<RunOrder.Entry> next) {
    this.plan = plan;
    this.session = session;
    this.sharing = sharing;
    this.entry = entry;
    this.next = next;
  }

  /**
   * Measures it.
   *
   * @param position of all runs, from 1
   * @param total number of all runs
   */
  void measure(int position, int total, RunListener listener, Lockstep lockstep) {
    try {
      listener.runStarted(entry.scenario(), entry.run(), position, total);
      Sharing.Lent taken = sharing.take(entry);
      lent = taken;
      ClusterEdges edges =
          new ClusterEdges(taken.cluster(), session.time(), taken.left(), goesOn());
      MeasuredRun run =
          session
              .reportingTo(listener)
              .carryOut(
                  plan,
                  entry.scenario(),
                  entry.run(),
                  position,
                  taken.held(),
                  edges,
                  LoadWatch.NONE,
                  lockstep);
      SharedCluster place = taken.place();
      measured = place == null ? run : run.on(place);
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      failure = e;
    } finally {
      lockstep.end();
    }
  }

  RunOrder.Entry entry() {
    return entry;
  }

  /** Whether the next run is meant to use its cluster. */
  boolean goesOn() {
    return lent != null && Sharing.goesOn(lent, entry, next);
  }

  /** Whether it failed or was interrupted. */
  boolean endedEarly() {
    return measured == null
        || measured.run().findings().stream()
            .anyMatch(finding -> finding.code() == Finding.Code.INTERRUPTED);
  }

  /** What it measured; empty if it failed. */
  Optional<MeasuredRun> measured() {
    return Optional.ofNullable(measured);
  }

  /** Replaces what it measured. */
  void correct(MeasuredRun corrected) {
    measured = corrected;
  }

  /** What it measured, or else the failure. */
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

  /** Hands over its cluster, which the caller must keep or close. */
  Sharing.Lent releaseCluster() {
    Sharing.Lent released = Objects.requireNonNull(lent);
    lent = null;
    return released;
  }

  /** Closes its cluster, unless that was handed over. */
  void closeAfter(Exception cause) {
    if (lent != null) {
      releaseCluster().held().closeAfter(cause);
    }
  }
}
