package org.etcdbench.core.run.benchmark;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.ClusterRequest;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SharedCluster;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.checks.Reusable;
import org.etcdbench.core.run.prefill.InitialData;
import org.etcdbench.core.run.scenario.HeldCluster;
import org.etcdbench.core.scenario.DriverKind;
import org.jspecify.annotations.Nullable;

/**
 * Provides each run with a new cluster or, if tests share clusters, the previous test's healthy
 * one. Existing clusters are never pooled, so their keys are deleted after each test. Simultaneous
 * runs may call {@link #take} from their own threads.
 */
final class ClusterPool {
  private final Session session;
  private final Optional<ClusterProvider> oneCpu;
  private final FreshMembers fresh;
  private final RunListener listener;
  private final Map<RunOrder.ClusterKey, Loan> kept = new ConcurrentHashMap<>();
  private final AtomicInteger shared = new AtomicInteger();

  /**
   * Creates an empty pool.
   *
   * @param oneCpu starts the clusters of extra runs on one CPU
   */
  ClusterPool(Session session, Optional<ClusterProvider> oneCpu, FreshMembers fresh) {
    this.session = session;
    this.oneCpu = oneCpu;
    this.fresh = fresh;
    this.listener = session.listener();
  }

  /**
   * A cluster on loan to a run.
   *
   * @param held closed by the borrower unless it is returned to the pool
   * @param place the run's position on the cluster; null if it cannot be shared
   * @param left the cluster's latest snapshot; null if the run must take one
   */
  record Loan(HeldCluster held, @Nullable SharedCluster place, @Nullable ClusterSnapshot left) {
    Cluster cluster() {
      return held.cluster();
    }
  }

  /**
   * Opens the first run's cluster early, to fail fast. An existing cluster is closed again.
   *
   * @return the cluster, which is already closed unless it is managed
   */
  Cluster prepare(RunOrder.Entry first) throws ClusterException, InterruptedException {
    Loan loan = open(first);

    if (loan.cluster().managed()) {
      kept.put(first.cluster(), loan);
    } else {
      loan.cluster().close();
    }
    return loan.cluster();
  }

  /** The cluster that was kept for this run, or a new one. */
  Loan take(RunOrder.Entry entry) throws ClusterException, InterruptedException {
    Loan waiting = kept.remove(entry.cluster());
    if (waiting != null) {
      if (waiting.cluster().gone().isEmpty()) {
        return waiting;
      }
      // a member died after the previous run, so start a new cluster
      discard(waiting);
    }
    return open(entry);
  }

  private Loan open(RunOrder.Entry entry) throws ClusterException, InterruptedException {
    String name = entry.scenario().id() + ".r" + entry.run();
    InitialData data = InitialData.of(List.of(entry.scenario()), List.of());
    HeldCluster held =
        HeldCluster.open(
            entry.oneCpu() ? session.on(oneCpu.orElseThrow()) : session,
            new ClusterRequest(
                entry.scenario().members(), name, entry.run(), entry.unlimited(), false),
            data);
    boolean sharable =
        fresh == FreshMembers.REPETITION
            && held.cluster().managed()
            && entry.scenario().driver() != DriverKind.LOOPBACK;
    return new Loan(
        held,
        sharable ? new SharedCluster(shared.incrementAndGet(), 1) : null,
        data.large() && held.cluster().managed() ? unhashed(held) : null);
  }

  /**
   * Hashing a large database takes as long as loading it, and it is hashed after the run anyway.
   */
  private static ClusterSnapshot unhashed(HeldCluster held) throws InterruptedException {
    try {
      return held.cluster().snapshot(false);
    } catch (InterruptedException e) {
      held.closeAfter(e);
      throw e;
    }
  }

  private void discard(Loan loan) {
    try {
      loan.held().close();
    } catch (ClusterException e) {
      listener.aftermath(String.valueOf(e.getMessage()));
    }
  }

  static boolean reusesCluster(Loan loan, RunOrder.Entry entry, Optional<RunOrder.Entry> next) {
    return loan.place() != null && next.filter(entry::sharesClusterWith).isPresent();
  }

  /**
   * Keeps a healthy cluster if the next run will reuse it.
   *
   * @return false if the caller must close the cluster
   */
  boolean keep(RunOrder.Entry entry, Loan loan, RunResult run, boolean reusesCluster) {
    SharedCluster place = loan.place();
    if (!reusesCluster
        || place == null
        || !Reusable.after(run.after(), run.findings(), run.iterations())) {
      return false;
    }
    kept.put(
        entry.cluster(),
        new Loan(loan.held(), new SharedCluster(place.cluster(), place.place() + 1), run.after()));
    return true;
  }

  /** Closes all pooled clusters. */
  void closeAfter(Exception failure) {
    kept.values().forEach(waiting -> waiting.held().closeAfter(failure));
    kept.clear();
  }
}
