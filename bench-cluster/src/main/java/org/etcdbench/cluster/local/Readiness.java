package org.etcdbench.cluster.local;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.time.Time;

/**
 * Waits for newly started members to become healthy.
 *
 * @param loading extra time allowed for loading a database
 */
public record Readiness(List<Endpoint> endpoints, LocalAccess access, Time time, Duration loading) {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(20);

  public Readiness {
    endpoints = List.copyOf(endpoints);
  }

  /** Checks that the members stay alive during the wait. */
  public interface Watch {

    /**
     * Returns normally if every member is alive.
     *
     * @throws NotReadyException if a member has exited
     * @throws ClusterException if a member has exited and a retry may succeed
     */
    void requireAll() throws ClusterException, IOException, InterruptedException;
  }

  /**
   * Waits until all members are healthy, and enables authentication if configured.
   *
   * @throws NotReadyException on timeout, or if a member exits
   */
  public void await(GrpcControlPlane control, Watch watch)
      throws ClusterException, IOException, InterruptedException {
    await(control, watch, GrpcControlPlane::healthy);
  }

  /** Waits for a custom health check, which must pass before anything is written. */
  void await(GrpcControlPlane control, Watch watch, Predicate<GrpcControlPlane> healthy)
      throws ClusterException, IOException, InterruptedException {
    Optional<Credentials> root = access.root();
    if (root.isPresent()) {
      try (GrpcControlPlane unauthenticated =
          new GrpcControlPlane(endpoints, access.withoutCredentials(), time)) {
        awaitHealthy(unauthenticated, watch, healthy);
        unauthenticated.enableAuth(root.get());
      }
      control.authenticate();
    }
    awaitHealthy(control, watch, healthy);
  }

  private void awaitHealthy(
      GrpcControlPlane control, Watch watch, Predicate<GrpcControlPlane> healthy)
      throws ClusterException, IOException, InterruptedException {
    long startedNs = time.nanoTime();
    while (!healthy.test(control)) {
      watch.requireAll();
      if (time.nanoTime() - startedNs > LIMIT.plus(loading).toNanos()) {
        throw new NotReadyException(
            "the members did not become healthy within "
                + LIMIT.plus(loading).toSeconds()
                + " s: "
                + GrpcControlPlane.describe(control.statuses()));
      }
      time.sleep(POLL);
    }
    watch.requireAll();
  }
}
