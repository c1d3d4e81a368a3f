package org.etcdbench.core.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ClusterRequest;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SharedCluster;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.verdict.Reusable;
import org.jspecify.annotations.Nullable;

/**
 * Gives each run a cluster: one of its own, or, where the tests of a repetition share one, that
 * which the test before it has left in order. Members that others use are never shared in this way:
 * they are not fresh for any test, and what a test wrote to them is removed at once. Simultaneous
 * runs may call {@link #take} from their own threads.
 */
final class Sharing {
  private final Session session;
  private final FreshMembers fresh;
  private final RunListener listener;
  private final Map<RunOrder.ClusterKey, Lent> kept = new ConcurrentHashMap<>();
  private final AtomicInteger shared = new AtomicInteger();

  Sharing(Session session, FreshMembers fresh) {
    this.session = session;
    this.fresh = fresh;
    this.listener = session.listener();
  }

  /**
   * A cluster that a run may use.
   *
   * @param held closed by whoever carries out the run, unless it is kept
   * @param place of the run on it; null if no other can share it
   * @param left what the run before has left, or the initial data; null if the run must look
   */
  record Lent(HeldCluster held, @Nullable SharedCluster place, @Nullable ClusterSnapshot left) {
    Cluster cluster() {
      return held.cluster();
    }
  }

  /**
   * Opens the first run's cluster before its time: what cannot be measured is known then. Members
   * that others use are let go again until the run.
   *
   * @return the members' names
   */
  List<String> prepare(RunOrder.Entry first) throws ClusterException, InterruptedException {
    Lent lent = open(first);
    List<String> members = lent.cluster().endpoints().stream().map(Endpoint::member).toList();
    if (lent.cluster().managed()) {
      kept.put(first.cluster(), lent);
    } else {
      lent.cluster().close();
    }
    return members;
  }

  /** Whether members of ours are there for the next run. */
  boolean waits() {
    return !kept.isEmpty();
  }

  /** The cluster that was kept for this run, or a new one. */
  Lent take(RunOrder.Entry entry) throws ClusterException, InterruptedException {
    Lent waiting = kept.remove(entry.cluster());
    if (waiting != null) {
      if (waiting.cluster().gone().isEmpty()) {
        return waiting;
      }
      // a member has died since: this run gets others, and nothing of the last one is lost
      giveUp(waiting);
    }
    return open(entry);
  }

  private Lent open(RunOrder.Entry entry) throws ClusterException, InterruptedException {
    String name = entry.scenario().id() + ".r" + entry.run();
    InitialData data = InitialData.of(List.of(entry.scenario()), List.of());
    HeldCluster held =
        HeldCluster.open(
            session,
            new ClusterRequest(
                entry.scenario().members(), name, entry.run(), entry.unlimited(), false),
            data);
    boolean sharable =
        fresh == FreshMembers.REPETITION
            && held.cluster().managed()
            && entry.scenario().driver() != DriverKind.LOOPBACK;
    return new Lent(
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

  private void giveUp(Lent lent) {
    try {
      lent.held().close();
    } catch (ClusterException e) {
      listener.aftermath(String.valueOf(e.getMessage()));
    }
  }

  /** Whether the next run is meant to use the cluster of this one. */
  static boolean goesOn(Lent lent, RunOrder.Entry entry, Optional<RunOrder.Entry> next) {
    return lent.place() != null && next.filter(entry::sharesClusterWith).isPresent();
  }

  /**
   * Keeps the cluster for the next run, if that is meant to use it and may.
   *
   * @return whether it does; otherwise the cluster is to be closed
   */
  boolean keep(RunOrder.Entry entry, Lent lent, RunResult run, boolean goesOn) {
    SharedCluster place = lent.place();
    if (!goesOn
        || place == null
        || !Reusable.after(run.after(), run.findings(), run.iterations())) {
      return false;
    }
    kept.put(
        entry.cluster(),
        new Lent(lent.held(), new SharedCluster(place.cluster(), place.place() + 1), run.after()));
    return true;
  }

  /** Closes what was kept, as no run will come any more. */
  void closeAfter(Exception failure) {
    kept.values().forEach(waiting -> waiting.held().closeAfter(failure));
    kept.clear();
  }
}
