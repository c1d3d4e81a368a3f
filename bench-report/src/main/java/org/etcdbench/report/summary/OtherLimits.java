package org.etcdbench.report.summary;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;

/**
 * Finds what limits a test apart from the members' CPUs, so that CPU time cannot predict its
 * throughput. Each reason is a clause that can follow "because".
 */
final class OtherLimits {
  /** These bottlenecks would remain on separate machines. */
  private static final Set<Cause.Kind> LASTING =
      EnumSet.of(Cause.Kind.SLOW_DISKS, Cause.Kind.DISTANT_MEMBERS);

  /** A generator that is delayed sends fewer requests, but each costs the members as much. */
  private static final Set<Finding.Code> HARMLESS =
      EnumSet.of(
          Finding.Code.GENERATOR_LIMITED,
          Finding.Code.GENERATOR_DOMINATES,
          Finding.Code.LITTLES_LAW);

  /** On a saturated CPU, the busiest member waits for it about 100% of the time. */
  private static final double MIN_WAITED_PCT = 25;

  private OtherLimits() {}

  /** Whether slow disks or distant members limited the row. */
  static boolean bySlowMembers(ScenarioResult row) {
    return lasting(row).isPresent();
  }

  /** For an estimate from the row's own runs; empty if the CPUs were their limit. */
  static Optional<String> ofOwnRuns(ScenarioResult row) {
    boolean cpuBound =
        kinds(row).anyMatch(kind -> kind == Cause.Kind.CPU || kind == Cause.Kind.LEADER_CPU);
    return lasting(row)
        .or(() -> Optional.of("the members' CPUs were not the limit").filter(any -> !cpuBound));
  }

  /**
   * For an estimate from extra runs on one CPU. Only identical members have them, so no member can
   * be slower than the others.
   *
   * @param slowDisk see {@link #bySlowDisk}. Writes then queue for the disk, so members handle them
   *     in batches even if the CPU is partly idle.
   */
  static Optional<String> ofOneCpuRuns(ScenarioResult onOneCpu, boolean slowDisk) {
    boolean queued = slowDisk || onOneCpu.measuredRuns().stream().allMatch(OtherLimits::usedUpCpu);
    return invalid(onOneCpu)
        .or(() -> Optional.of("the members did not use up their CPU").filter(any -> !queued));
  }

  /** Whether a disk like this machine's would limit the writes of both sizes before a CPU does. */
  static boolean bySlowDisk(ScenarioResult base, ScenarioResult row) {
    // a wait for a shared CPU also prolongs syncs, but a quota is the bottleneck on any disk
    return Stream.of(base, row)
            .anyMatch(
                one ->
                    one.throttled()
                        || MemberResources.hasDiskCause(one)
                        || !MemberResources.hasCause(one, Cause.Kind.CPU))
        && Stream.of(base, row).allMatch(OtherLimits::syncsOutlastCpu);
  }

  private static Optional<String> lasting(ScenarioResult row) {
    return kinds(row)
        .filter(LASTING::contains)
        .findFirst()
        .map(
            kind ->
                kind == Cause.Kind.SLOW_DISKS
                    ? "slow disks were the limit"
                    : "the network was the limit");
  }

  /** Syncs limit writes if they take longer than a whole CPU would need to serve every client. */
  private static boolean syncsOutlastCpu(ScenarioResult row) {
    double perCpuSec =
        Stream.ofNullable(row.onOneCpu())
            .flatMap(extra -> CpuBoundRate.scores(extra, CpuTimeMethod.ONE_CPU).stream())
            .flatMapToDouble(Arrays::stream)
            .average()
            .orElse(Double.NaN);
    double cpuMs = 1000.0 * row.clients().orElse(0) / perCpuSec;
    return MemberResources.syncsOutlast(row, cpuMs);
  }

  private static Optional<String> invalid(ScenarioResult onOneCpu) {
    return onOneCpu.verdict().findings().stream()
        .filter(finding -> finding.invalidates() && !HARMLESS.contains(finding.code()))
        .findFirst()
        .map(finding -> "a run on one CPU was invalid (" + finding.message() + ")");
  }

  /** Assumes so if the kernel does not report waiting times. */
  private static boolean usedUpCpu(RunResult run) {
    return CpuBoundRate.members(run).stream()
            .flatMap(member -> member.gauge(MemberMetrics.CPU_WAITED).stream())
            .mapToDouble(MetricReading.Gauge::max)
            .max()
            .orElse(MIN_WAITED_PCT)
        >= MIN_WAITED_PCT;
  }

  private static Stream<Cause.Kind> kinds(ScenarioResult row) {
    return row.foundCause().stream()
        .flatMap(cause -> Stream.concat(Stream.of(cause.kind()), cause.also().stream()));
  }
}
