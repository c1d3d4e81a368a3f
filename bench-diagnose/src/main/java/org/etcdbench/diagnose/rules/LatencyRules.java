package org.etcdbench.diagnose.rules;

import java.util.Optional;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;

/** Judges the p99 of a {@link LatencyMetric} against its limit. */
final class LatencyRules {
  private static final double CRITICAL_SYNC_MS = 1000;

  private LatencyRules() {}

  /**
   * Judges a p99; empty if it is within the limit. A bucket that contains the limit is a note.
   *
   * @param period completes the sentence, as in {@code since the start}
   */
  static Optional<Problem> judge(
      LatencyMetric metric, Source source, String member, LatencyMetric.Range p99, String period) {
    if (p99.toMs() <= metric.limitMs()) {
      return Optional.empty();
    }
    String evidence =
        "On %s, the p99 of %s was %s %s; the limit is %s ms."
            .formatted(member, metric.noun(), p99.text(), period, metric.limitMs());
    Problem problem =
        Problem.of(fault(metric), source.on(member, Signal.of(metric), p99.fromMs(), evidence));
    return Optional.of(
        metric.exceeds(p99)
            ? problem.as(
                metric == LatencyMetric.WAL_SYNC && p99.fromMs() >= CRITICAL_SYNC_MS
                    ? Severity.CRITICAL
                    : Severity.WARNING)
            : problem
                .as(Severity.NOTE)
                .titled("the p99 of " + metric.noun() + " is near its limit"));
  }

  private static Fault fault(LatencyMetric metric) {
    return switch (metric) {
      case WAL_SYNC, COMMIT -> Fault.SLOW_DISK;
      case ROUND_TRIP -> Fault.SLOW_NETWORK;
      case REQUEST -> Fault.SLOW_REQUESTS;
    };
  }
}
