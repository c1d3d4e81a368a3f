package org.etcdbench.report.summary;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;

/**
 * The requests that a cluster serves per CPU second of its busiest member. With a machine for each
 * member, that member limits the throughput, so the ratio of two such rates estimates the ratio of
 * throughputs on separate machines. The rates themselves depend on how the CPUs were shared, so
 * they are shown only as CPU time per request, which no reader takes for a capacity.
 */
final class CpuBoundRate {

  private CpuBoundRate() {}

  /**
   * For each measured run, a score that is proportional to the throughput on separate machines: the
   * rate, or the number of serving members. Empty unless every run has one.
   */
  static Optional<double[]> scores(ScenarioResult row, CpuTimeMethod method) {
    boolean countMembers = countsMembers(row.scenario(), method);
    double[] scores =
        row.measuredRuns().stream()
            .flatMapToDouble(run -> (countMembers ? servingMembers(run) : of(run)).stream())
            .toArray();
    boolean complete = scores.length > 0 && scores.length == row.measuredRuns().size();
    return complete ? Optional.of(scores) : Optional.empty();
  }

  /** Whether every measured run has the members' CPU time. */
  static boolean knowsCpuTime(ScenarioResult row) {
    return row.measuredRuns().stream().allMatch(run -> of(run).isPresent());
  }

  /** Whether {@link #scores} gives the number of serving members instead of a rate. */
  static boolean countsMembers(Scenario test, CpuTimeMethod method) {
    return method == CpuTimeMethod.IN_TURN && isLocal(test);
  }

  /** Whether one member answers each request alone. */
  static boolean isLocal(Scenario test) {
    return test.kinds().stream().allMatch(kind -> kind.consistency() == Consistency.SERIALIZABLE);
  }

  /**
   * Counts the members that receive requests. A serializable read involves only one member, so
   * throughput is proportional to this count. If sizes take turns, CPU time misleads, because each
   * member of a larger cluster then handles smaller batches.
   */
  private static OptionalDouble servingMembers(RunResult run) {
    return run.pinned().isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(run.pinned().size());
  }

  private static OptionalDouble of(RunResult run) {
    OptionalDouble exact = exact(run);
    return exact.isPresent()
        ? exact
        : members(run).stream()
            .flatMapToDouble(member -> member.cpuPct().stream())
            .filter(cpuPct -> cpuPct > 0)
            .map(cpuPct -> run.okPerSec() / (cpuPct / 100))
            .filter(rate -> rate > 0)
            .min();
  }

  /** Counts all requests between the two readings, including those outside the windows. */
  private static OptionalDouble exact(RunResult run) {
    long requests = run.observations().flatMap(Observations::sent).orElse(0L);
    double[] seconds =
        members(run).stream()
            .flatMap(member -> member.counter(MemberMetrics.CPU_RAN).stream())
            .mapToDouble(MetricReading.Counter::increase)
            .toArray();
    return requests > 0 && seconds.length == members(run).size()
        ? Arrays.stream(seconds).filter(ran -> ran > 0).map(ran -> requests / ran).min()
        : OptionalDouble.empty();
  }

  static List<MemberMetrics> members(RunResult run) {
    return run.observations().map(Observations::members).orElse(List.of());
  }
}
