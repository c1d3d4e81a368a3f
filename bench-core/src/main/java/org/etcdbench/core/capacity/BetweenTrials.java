package org.etcdbench.core.capacity;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.core.scenario.Scenario;

/** Gives the trials of a search equal conditions, and measures how the machine's speed differed. */
final class BetweenTrials {
  private static final Duration REFERENCE = Duration.ofSeconds(1);

  /** A member reports freed pages up to three commits late, because its readers still hold them. */
  private static final int LATE_COMMITS = 3;

  private static final String COMMIT_KEY = "/etcd-bench-commit";

  private final Cluster cluster;
  private final Scenario test;
  private final RecoveryProbe probe;
  private final boolean measures;
  private Optional<Double> latestPerSec = Optional.empty();

  /** The most room that the databases have had. */
  private double mostFreeBytes;

  /** The revision at the end of the last compaction. An empty store has revision 1. */
  private long tidyRevision = 1;

  /** The check of a single rate has no trials to compare, so {@code searching} is false for it. */
  BetweenTrials(Cluster cluster, Scenario test, RecoveryProbe probe, boolean searching) {
    this.cluster = cluster;
    this.test = test;
    this.probe = probe;
    // a load at full speed would harm the other clients of an existing cluster
    this.measures = searching && cluster.managed();
  }

  /** Removes the history of earlier loads from managed members, and returns the room left. */
  DatabaseRoom makeRoom() throws ClusterException, InterruptedException {
    if (!cluster.managed() || !test.mayWrite()) {
      return DatabaseRoom.UNLIMITED;
    }
    if (!needsHistory() || usedHalfOfTheRoom()) {
      long revision = cluster.control().revision();
      if (revision > tidyRevision) {
        compact(cluster.control(), revision);
        tidyRevision = cluster.control().revision();
      }
    }
    return room();
  }

  /**
   * A repeated request for a compaction forces a commit, but etcd 3.4 skips one that has no writes
   * ({@code batchTx.commit}).
   */
  private static void compact(ControlPlane control, long revision) throws ClusterException {
    byte[] key = COMMIT_KEY.getBytes(StandardCharsets.US_ASCII);
    control.compact(revision);
    for (int i = 0; i < LATE_COMMITS; i++) {
      control.prefill(1, index -> key, index -> key);
      control.compact(revision);
    }
    control.clear(COMMIT_KEY);
  }

  private DatabaseRoom room() throws InterruptedException {
    return DatabaseRoom.of(cluster.snapshot(false).answered());
  }

  /** How many of the test's requests fit in the databases, after {@link #makeRoom}. */
  double roomForRequests() throws ClusterException, InterruptedException {
    return makeRoom().requests(test);
  }

  /** {@code db-history} is a setting of the test, and custom code may read old revisions. */
  private boolean needsHistory() {
    return test.custom() || test.stored().filter(database -> database.history() > 1).isPresent();
  }

  private boolean usedHalfOfTheRoom() throws InterruptedException {
    double freeBytes = room().freeBytes();
    mostFreeBytes = Math.max(mostFreeBytes, freeBytes);
    return freeBytes < mostFreeBytes / 2;
  }

  /**
   * Runs the reference load. Call it before the first trial and after each one.
   *
   * @return its mean throughput before and after the trial that has ended, in requests per second;
   *     empty unless both were measured
   */
  Optional<Double> referencePerSec() throws ClusterException, InterruptedException {
    Optional<Double> earlierPerSec = latestPerSec;
    if (measures) {
      latestPerSec = Optional.of(probe.referencePerSec(REFERENCE)).filter(perSec -> perSec > 0);
    }
    return earlierPerSec.flatMap(before -> latestPerSec.map(after -> (before + after) / 2));
  }
}
