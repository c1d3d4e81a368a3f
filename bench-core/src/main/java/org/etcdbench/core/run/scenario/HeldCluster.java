package org.etcdbench.core.run.scenario;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.ClusterRequest;
import org.etcdbench.cluster.DatabaseImages;
import org.etcdbench.cluster.DeletesKeys;
import org.etcdbench.cluster.LeftBehindException;
import org.etcdbench.core.driver.LoadTls;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.guard.OutOfMemory;
import org.etcdbench.core.run.load.CustomStates;
import org.etcdbench.core.run.load.DriverOpener;
import org.etcdbench.core.run.load.ScenarioDrivers;
import org.etcdbench.core.run.prefill.InitialData;
import org.etcdbench.core.run.prefill.Prefill;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;

/** Owns a cluster, and stops its members or deletes its keys even after an interrupt. */
public record HeldCluster(
    Cluster cluster,
    RunListener listener,
    Prefill prefill,
    CustomStates states,
    RoundTripCache roundTrips)
    implements AutoCloseable {
  public static HeldCluster of(Cluster cluster, RunListener listener) {
    return new HeldCluster(
        cluster,
        listener,
        new Prefill(cluster, listener::prefilling),
        new CustomStates(),
        new RoundTripCache(cluster));
  }

  /**
   * Returns the opener of a built-in or custom driver for this cluster.
   *
   * @param reused whether the cluster outlives the scenario
   */
  public DriverOpener driver(Session session, Scenario scenario, boolean reused) {
    Long rangeBytes = session.rangeBytes().get(scenario.id());
    return () ->
        scenario.driver() == DriverKind.OTHER
            ? states.prepared(session.ownDrivers().apply(scenario), scenario, cluster)
            : ScenarioDrivers.open(
                scenario,
                ScenarioDrivers.settings(scenario, cluster, LoadTls.of(cluster).provider()),
                rangeBytes == null ? OptionalLong.empty() : OptionalLong.of(rangeBytes),
                cluster.managed(),
                reused,
                session.time());
  }

  /**
   * Opens a cluster. Large initial data is restored from a file if the session has those, and
   * otherwise written now. Small data is left to the prefill.
   */
  public static HeldCluster open(Session session, ClusterRequest request, InitialData data)
      throws ClusterException, InterruptedException {
    ClusterProvider clusters = session.clusters();
    RunListener listener = session.listener();
    DatabaseImages.Filler filler =
        control -> data.writeTo(control, listener::prefilling, session.time());
    if (data.restored() && session.images().isPresent()) {
      Path database = session.images().get().get(data.describe(), data.bytes(), filler);
      if (clusters.canRestore(database)) {
        HeldCluster held = HeldCluster.of(clusters.restore(request, database), listener);
        held.prefill().assumeWritten(data.loads());
        return held;
      }
    }
    HeldCluster held =
        HeldCluster.of(
            request.unlimited()
                ? clusters.openUnlimited(request.members(), request.name())
                : clusters.open(request.members(), request.name(), request.repetition()),
            listener);
    if (held.cluster().managed() && (data.large() || data.sets().size() > data.loads().size())) {
      return held.closeOnFailure(
          () -> {
            filler.fill(held.cluster().control());
            held.prefill().assumeWritten(data.loads());
            return held;
          });
    }
    return held;
  }

  /**
   * After an interrupt, removes what must not stay on an existing cluster. Closing reports any
   * failure.
   */
  void deleteKeysNow() {
    if (!(cluster instanceof DeletesKeys existing)) {
      return;
    }
    boolean interrupted = Thread.interrupted();
    try {
      // custom code may write when it closes
      states.close();
      existing.deleteKeysNow();
    } catch (InterruptedException e) {
      interrupted = true;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void close() throws ClusterException {
    close(false);
  }

  /** Closes the cluster. With {@code hurry}, waits only briefly for unresponsive members. */
  public void close(boolean hurry) throws ClusterException {
    try {
      cleanUpAndClose(hurry).forEach(listener::aftermath);
    } catch (LeftBehindException e) {
      e.aftermath().forEach(listener::aftermath);
      throw e;
    }
  }

  /**
   * Cleans up and closes the cluster, and returns notes on completed and remaining maintenance.
   *
   * @param hurry whether to wait only briefly for unresponsive members
   */
  public List<String> cleanUpAndClose(boolean hurry) throws ClusterException {
    boolean interrupted = Thread.interrupted();
    try (cluster) {
      states.close();
      try {
        return cluster.tidy(hurry || interrupted);
      } catch (ClusterException | InterruptedException e) {
        // an interrupted RPC also throws ClusterException
        if (!Thread.interrupted() && !(e instanceof InterruptedException)) {
          throw e;
        }
        interrupted = true;
        return cluster.tidy(true);
      }
    } catch (InterruptedException e) {
      interrupted = true;
      throw new ClusterException("interrupted while deleting benchmark keys", e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Closes the cluster, adding any error to the given failure as suppressed. */
  public void closeAfter(Exception failure) {
    try {
      close(failure instanceof InterruptedException);
    } catch (ClusterException e) {
      failure.addSuppressed(e);
    }
  }

  /** Something that is done on a cluster. */
  public interface Work<T> {
    T run() throws ClusterException, InterruptedException;
  }

  /** Returns the outcome of some work. If it fails, closes the cluster and throws the failure. */
  public <T> T closeOnFailure(Work<T> work) throws ClusterException, InterruptedException {
    try {
      return work.run();
    } catch (ClusterException | InterruptedException | RuntimeException e) {
      closeAfter(e);
      throw e;
    } catch (OutOfMemoryError e) {
      ClusterException failure = OutOfMemory.failure(e);
      // the load may have ended without waiting for its requests
      cluster.lateWrites().expect();
      closeAfter(failure);
      throw failure;
    }
  }
}
