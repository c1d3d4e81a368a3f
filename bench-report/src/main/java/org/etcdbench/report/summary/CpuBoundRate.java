package org.etcdbench.report.summary;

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
final class CpuBoundRate {
  /** How far the ratio of two rates may be from the ratio on separate machines. */
  static final double MODEL_ERROR_PCT = 15;

  private CpuBoundRate() {}

  /** One rate for each measured run; empty unless the row was CPU-bound and every run has one. */
  static Optional<double[]> overRuns(ScenarioResult row) {
    boolean cpuBound =
        row.foundCause()
            .filter(
                cause -> cause.kind() == Cause.Kind.CPU || cause.also().contains(Cause.Kind.CPU))
            // these would remain on separate machines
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
   * A member answers a serializable read alone, so its cost does not depend on the cluster size,
   * and the rate is proportional to the members that get requests. Their CPU time would mislead: on
   * shared CPUs, each of many members handles smaller batches than each of few.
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
