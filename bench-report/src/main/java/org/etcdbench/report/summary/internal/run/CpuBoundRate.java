package org.etcdbench.report.summary.internal.run;

import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Consistency;

/**
 * The requests that a cluster serves per CPU second of its busiest member. With a machine for each
 * member, that member limits the throughput, so the ratio of two such rates estimates the ratio of
 * throughputs on separate machines.
 *
 * <p>Only loads that kept all CPUs busy are used: with fewer clients, part of the CPU time is not
 * spent on requests. Compared with members that had equal shares, such ratios were off by up to
 * 15%. The rates themselves were off by up to 90%, so they are never printed.
 */
public final class CpuBoundRate {
  /** The maximum error of an estimated ratio, relative to the ratio on separate machines. */
  public static final double MODEL_ERROR_PCT = 15;

  private CpuBoundRate() {}

  /** One rate for each measured run; empty unless the row was CPU-bound and every run has one. */
  public static Optional<double[]> overRuns(ScenarioResult row) {
    boolean cpuBound =
        row.foundCause()
            .filter(
                cause -> cause.kind() == Cause.Kind.CPU || cause.also().contains(Cause.Kind.CPU))
            // these bottlenecks would remain on separate machines
            .filter(
                cause ->
                    cause.kind() != Cause.Kind.SLOW_DISKS
                        && cause.kind() != Cause.Kind.DISTANT_MEMBERS)
            .isPresent();
    double[] rates =
        row.measuredRuns().stream()
            .flatMapToDouble(run -> (local(row) ? servingMembers(run) : of(run)).stream())
            .toArray();
    boolean complete = rates.length > 0 && rates.length == row.measuredRuns().size();
    return cpuBound && row.scenario().saturates() && complete
        ? Optional.of(rates)
        : Optional.empty();
  }

  private static boolean local(ScenarioResult row) {
    return row.scenario().kinds().stream()
        .allMatch(kind -> kind.consistency() == Consistency.SERIALIZABLE);
  }

  /**
   * Counts the members that receive requests. A serializable read involves only one member, so
   * throughput is proportional to this count. CPU time would mislead, because on shared CPUs each
   * member of a larger cluster handles smaller batches.
   */
  private static OptionalDouble servingMembers(RunResult run) {
    return run.pinned().isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(run.pinned().size());
  }

  private static OptionalDouble of(RunResult run) {
    return run.observations().stream()
        .flatMap(observed -> observed.members().stream())
        .flatMapToDouble(member -> member.cpuPct().stream())
        .filter(cpuPct -> cpuPct > 0)
        .map(cpuPct -> run.okPerSec() / (cpuPct / 100))
        .filter(rate -> rate > 0)
        .min();
  }
}
