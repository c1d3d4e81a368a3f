package org.etcdbench.core.run;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.DatabaseImages;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workers.Crew;

/**
 * The services that a benchmark needs to run a plan.
 *
 * @param id the result's ID
 * @param toolVersion the etcd-bench version to record in the result
 * @param ownDrivers creates the driver for each run of a custom operation
 * @param crew the workers that this process leads; empty for a single process
 * @param images databases that the members can start from; empty to fill them through the API
 * @param rangeBytes the measured size of the largest response with existing keys, by scenario ID
 * @param directory where a long run keeps its temporary file; empty for the system's directory
 */
public record Session(
    String id,
    ClusterProvider clusters,
    String toolVersion,
    Time time,
    RunListener listener,
    Function<Scenario, Driver> ownDrivers,
    Optional<Crew> crew,
    Optional<DatabaseImages> images,
    Map<String, Long> rangeBytes,
    Optional<Path> directory) {

  public Session {
    rangeBytes = Map.copyOf(rangeBytes);
  }

  /** Returns a copy that gets its clusters from another provider. */
  public Session on(ClusterProvider other) {
    return copy(other, listener, crew, rangeBytes);
  }

  public Session reportingTo(RunListener other) {
    return copy(clusters, other, crew, rangeBytes);
  }

  /** Returns a copy that leads the given workers, if any. */
  public Session leading(Optional<Crew> workers) {
    return copy(clusters, listener, workers, rangeBytes);
  }

  /** Returns a copy with the given {@link #rangeBytes}. */
  public Session withRangeBytes(Map<String, Long> measured) {
    return copy(clusters, listener, crew, measured);
  }

  private Session copy(
      ClusterProvider provider, RunListener to, Optional<Crew> workers, Map<String, Long> sizes) {
    return new Session(
        id, provider, toolVersion, time, to, ownDrivers, workers, images, sizes, directory);
  }
}
