package org.etcdbench.core.run.internal.capacity;

import java.time.Duration;
import java.util.Optional;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.scenario.Scenario;

/** Gives the trials of a search equal conditions, and measures how the machine's speed differed. */
public final class BetweenTrials {
  private static final Duration REFERENCE = Duration.ofSeconds(1);

  private final Cluster cluster;
  private final RecoveryProbe probe;
  private final boolean compacts;
  private final boolean measures;
  private Optional<Double> latestPerSec = Optional.empty();

  /** The check of a single rate has no trials to compare, so {@code searching} is false for it. */
  public BetweenTrials(Cluster cluster, Scenario test, RecoveryProbe probe, boolean searching) {
    this.cluster = cluster;
    this.probe = probe;
    // a load at full speed or a compaction would harm the other clients of an existing cluster
    this.measures = searching && cluster.managed();
    // a trial ends before its API servers would compact, so the database would only grow
    this.compacts = measures && test.apiServers().isPresent();
  }

  /**
   * Runs before the first trial and after each one.
   *
   * @return the mean throughput of the reference load before and after the trial that has ended, in
   *     requests per second; empty unless both were measured
   */
  public Optional<Double> run() throws ClusterException, InterruptedException {
    if (compacts) {
      cluster.control().compact(cluster.control().revision());
    }
    Optional<Double> earlierPerSec = latestPerSec;
    if (measures) {
      latestPerSec = Optional.of(probe.referencePerSec(REFERENCE)).filter(perSec -> perSec > 0);
    }
    return earlierPerSec.flatMap(before -> latestPerSec.map(after -> (before + after) / 2));
  }
}
