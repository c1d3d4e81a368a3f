package org.etcdbench.report.summary;

import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.Bottlenecks;

/** Tells the resources that a local member has to itself from the disk that all of them share. */
final class MemberResources {

  /** The limit at which the bottleneck analysis calls a member CPU-bound. */
  private static final double CPU_BOUND_PCT = 85;

  /** A write waits for the sync in progress, and then for its own. */
  private static final int SYNCS_PER_WRITE = 2;

  /** With a smaller share of the response time, writes mostly waited for something else. */
  private static final double MIN_SYNC_SHARE = 0.25;

  private MemberResources() {}

  /**
   * Whether a member used up what it would also have on a machine of its own.
   *
   * @param shareCpus the CPUs that each member had to itself
   */
  static boolean ownWereTheLimit(ScenarioResult row, double shareCpus) {
    OptionalDouble busiestPct = busiestPct(row);
    // without the members' metrics, only the kernel shows that they reached their quota
    boolean cpuBound =
        busiestPct.isPresent()
            ? busiestPct.getAsDouble() >= CPU_BOUND_PCT * shareCpus
            : row.throttled();
    return cpuBound || Bottlenecks.byQuota(row) || hasCause(row, Cause.Kind.APPLY);
  }

  /**
   * Whether writes waited for WAL syncs more than for a CPU. In one response time, a closed load
   * sends a request from each client, so the members' utilization gives the CPU's part of it.
   */
  static boolean syncsWereTheLimit(ScenarioResult row) {
    double responseMs = row.ok().meanNs() / Units.NS_PER_MS;
    double cpuMs = responseMs * busiestPct(row).orElse(Double.NaN) / 100;
    return hasDiskCause(row)
        || (row.scenario().saturates()
            && syncsOutlast(row, Math.max(cpuMs, MIN_SYNC_SHARE * responseMs)));
  }

  /** Whether the test writes, and the syncs that a write waits for take longer than this. */
  static boolean syncsOutlast(ScenarioResult row, double ms) {
    return row.scenario().writes() && SYNCS_PER_WRITE * syncMs(row).orElse(0) > ms;
  }

  private static OptionalDouble busiestPct(ScenarioResult row) {
    return Stream.of(Indicator.LEADER_CPU_PCT, Indicator.FOLLOWER_CPU_PCT)
        .flatMapToDouble(indicator -> indicator(row, indicator).stream())
        .max();
  }

  /** On one disk, syncs that are slower for some members only queue behind those of others. */
  static boolean hasDiskCause(ScenarioResult row) {
    return hasCause(row, Cause.Kind.WAL_FSYNC) || hasCause(row, Cause.Kind.SLOW_DISKS);
  }

  /** Whether this is any of the row's bottlenecks. */
  static boolean hasCause(ScenarioResult row, Cause.Kind kind) {
    return row.foundCause()
        .filter(cause -> cause.kind() == kind || cause.also().contains(kind))
        .isPresent();
  }

  /** The mean time of a WAL sync; empty if it is unknown. */
  static OptionalDouble syncMs(ScenarioResult row) {
    return indicator(row, Indicator.DISK_SYNC_MEAN_MS);
  }

  private static OptionalDouble indicator(ScenarioResult row, Indicator indicator) {
    return row.foundCause().map(cause -> cause.indicator(indicator)).orElse(OptionalDouble.empty());
  }
}
