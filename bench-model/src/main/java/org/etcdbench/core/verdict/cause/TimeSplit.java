package org.etcdbench.core.verdict.cause;

import static org.etcdbench.core.result.Indicator.APPLY_MEAN_MS;
import static org.etcdbench.core.result.Indicator.FSYNC_MEAN_MS;
import static org.etcdbench.core.result.Indicator.QUORUM_FSYNC_MEAN_MS;
import static org.etcdbench.core.result.Indicator.QUORUM_ROUND_TRIP_MS;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * Breaks mean latency down into its known parts. The leader syncs its log while followers receive
 * and sync theirs, so a write waits for the slower of the two, and is then applied. The remainder
 * is batching, queueing, waiting for a CPU, and forwarding to the leader.
 */
final class TimeSplit {
  private final Scenario scenario;
  private final Map<Indicator, Double> indicators;

  TimeSplit(Scenario scenario, Map<Indicator, Double> indicators) {
    this.scenario = scenario;
    this.indicators = indicators;
  }

  /**
   * Describes the breakdown; empty if the metrics are missing or exceed the latency.
   *
   * @param responseMs mean response time; NaN if nothing succeeded
   */
  String text(double responseMs) {
    if (Double.isNaN(responseMs)) {
      return "";
    }
    if (scenario.writes()) {
      return put(responseMs);
    }
    boolean confirmed = scenario.readConsistency().equals(Optional.of(Consistency.LINEARIZABLE));
    return confirmed ? linearizable(responseMs) : "";
  }

  /**
   * The sequential parts of a write, in milliseconds.
   *
   * @param syncMs the leader's sync, or the quorum's if that finishes later
   * @param roundTripMs the quorum round trip; 0 if the leader's sync finishes later
   * @param applyMs the apply time; 0 if unknown
   */
  record Parts(double syncMs, double roundTripMs, double applyMs) {
    /** Whether the sync is the largest part of this latency, including time spent waiting. */
    boolean syncIsLargestOf(double responseMs) {
      double waitingMs = responseMs - syncMs - roundTripMs - applyMs;
      return syncMs > waitingMs && syncMs > roundTripMs && syncMs > applyMs;
    }
  }

  /** Returns the parts of a write; empty if the metrics are missing. */
  Optional<Parts> write() {
    Double leaderMs = indicators.get(FSYNC_MEAN_MS);
    if (leaderMs == null) {
      return Optional.empty();
    }
    double followerMs = indicators.getOrDefault(QUORUM_FSYNC_MEAN_MS, 0.0);
    double roundTripMs = indicators.getOrDefault(QUORUM_ROUND_TRIP_MS, 0.0);
    double applyMs = indicators.getOrDefault(APPLY_MEAN_MS, 0.0);
    boolean quorumIsLast = followerMs > 0 && followerMs + roundTripMs > leaderMs;
    return Optional.of(
        quorumIsLast
            ? new Parts(followerMs, roundTripMs, applyMs)
            : new Parts(leaderMs, 0, applyMs));
  }

  private String put(double responseMs) {
    Double leaderMs = indicators.get(FSYNC_MEAN_MS);
    if (leaderMs == null) {
      return "";
    }
    List<String> parts = new ArrayList<>();
    parts.add(Units.fineMs(leaderMs) + " for the leader's WAL sync");
    double pathMs = leaderMs;
    Double followerMs = indicators.get(QUORUM_FSYNC_MEAN_MS);
    if (followerMs != null) {
      Double roundTripMs = indicators.get(QUORUM_ROUND_TRIP_MS);
      double quorumMs = followerMs + (roundTripMs == null ? 0 : roundTripMs);
      parts.add(
          Units.fineMs(quorumMs)
              + " in parallel for the quorum's WAL sync"
              + (roundTripMs == null
                  ? " (excluding the round trip)"
                  : roundTripMs == 0
                      ? ""
                      : " (including a " + Units.fineMs(roundTripMs) + " round trip)"));
      pathMs = Math.max(pathMs, quorumMs);
    }
    Double applyMs = indicators.get(APPLY_MEAN_MS);
    if (applyMs != null) {
      parts.add(Units.fineMs(applyMs) + " to apply");
      pathMs += applyMs;
    }
    return whole(responseMs, parts, pathMs);
  }

  private String linearizable(double responseMs) {
    Double roundTripMs = indicators.get(QUORUM_ROUND_TRIP_MS);
    return roundTripMs == null || roundTripMs == 0
        ? ""
        : whole(
            responseMs,
            List.of(Units.fineMs(roundTripMs) + " for the quorum round trip"),
            roundTripMs);
  }

  private static String whole(double responseMs, List<String> parts, double pathMs) {
    // the steps were timed apart from the requests, and do not describe them if they take longer
    if (pathMs > responseMs) {
      return "";
    }
    return "Mean latency "
        + Units.fineMs(responseMs)
        + ": "
        + String.join(", ", parts)
        + "; the remaining "
        + Units.fineMs(responseMs - pathMs)
        + " is spent waiting for batches, queues or CPU";
  }
}
