package org.etcdbench.report.compare;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.ScenarioResult;

/** Names a row's bottleneck, distinguishing the test setup's CPU quota from etcd's limits. */
public final class Bottlenecks {
  /** A member that is throttled in most scheduler periods is limited by its quota. */
  private static final double THROTTLED_LIMIT_PCT = 50;

  private Bottlenecks() {}

  /** Whether the row's throughput was set by the members' CPU quota. */
  public static boolean byQuota(ScenarioResult row) {
    return row.foundCause().filter(cause -> isQuota(cause.kind(), row)).isPresent();
  }

  /** The labels of all causes, the main one first; empty if causes were not analyzed. */
  public static List<String> labels(ScenarioResult row) {
    return row.foundCause().stream()
        .flatMap(
            cause ->
                Stream.concat(Stream.of(cause.kind()), cause.also().stream())
                    .map(kind -> isQuota(kind, row) ? "CPU quota (test setup)" : cause.label(kind)))
        .toList();
  }

  private static boolean isQuota(Cause.Kind kind, ScenarioResult row) {
    return (kind == Cause.Kind.LEADER_CPU && row.throttled())
        || (kind == Cause.Kind.CPU && mostlyThrottled(row));
  }

  private static boolean mostlyThrottled(ScenarioResult row) {
    return row.measuredRuns().stream()
        .flatMap(run -> run.observations().stream())
        .flatMap(observed -> observed.members().stream())
        .flatMap(member -> member.gauge(MemberMetrics.CPU_THROTTLED).stream())
        .anyMatch(throttled -> throttled.max() > THROTTLED_LIMIT_PCT);
  }
}
