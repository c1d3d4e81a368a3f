package org.etcdbench.report.summary;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Finding;

/**
 * The figures of a test for one value of the compared key, over all runs. Unknown figures are NaN.
 *
 * @param value the value of the compared key, or the name of a phase
 * @param perSec successful requests per second
 * @param perSecErrorPct half the width of the 95% confidence interval, in percent of {@code perSec}
 * @param offeredPerSec the scheduled rate of an open load
 * @param medianMs median response time
 * @param longestMs maximum response time, which is shown for requests too rare for a median
 * @param latencyMs response time by the summary's latency metric
 * @param throughput the change in throughput relative to the baseline
 * @param latency the change in latency relative to the baseline
 * @param problem why the figures are invalid, such as {@code leader changed}; empty if valid
 * @param bottlenecks the primary bottleneck first; empty if not analyzed
 * @param phases the figures of each phase; empty for a load without phases
 * @param meanMs mean response time
 * @param servedPerSec {@code perSec}; in older results, plus requests that were due too late to end
 *     in the window
 * @param invalidatedBy the codes of the findings that {@code problem} describes
 * @param throttled whether a CPU quota slowed the members
 */
public record Figures(
    String value,
    int runs,
    double perSec,
    double perSecErrorPct,
    double offeredPerSec,
    double medianMs,
    double longestMs,
    double latencyMs,
    Change throughput,
    Change latency,
    String problem,
    List<Cause.Kind> bottlenecks,
    List<Figures> phases,
    double meanMs,
    double servedPerSec,
    List<Finding.Code> invalidatedBy,
    boolean throttled) {

  /**
   * The share of the offered rate that a valid test must reach to count as keeping up. Only failed
   * requests, and older or imported results, can leave it below.
   */
  private static final double MIN_SERVED_SHARE = 0.98;

  public Figures {
    Objects.requireNonNull(value, "value is null");
    Objects.requireNonNull(throughput, "throughput is null");
    Objects.requireNonNull(latency, "latency is null");
    Objects.requireNonNull(problem, "problem is null");
    bottlenecks = List.copyOf(bottlenecks);
    phases = List.copyOf(phases);
    invalidatedBy = List.copyOf(invalidatedBy);
  }

  public boolean usable() {
    return problem.isEmpty();
  }

  /** Whether the cluster sustained the offered rate. */
  public boolean keptUp() {
    return usable() && servedPerSec >= MIN_SERVED_SHARE * offeredPerSec;
  }

  /** Whether the offered rate exceeded the rate that the cluster served. */
  public boolean fellBehind() {
    return runs > 0 && !keptUp() && (usable() || invalidatedBy.contains(Finding.Code.OVERLOADED));
  }

  /** Whether overload is the only problem, so that the figures still bound the capacity. */
  boolean onlyOverloaded() {
    return invalidatedBy.equals(List.of(Finding.Code.OVERLOADED));
  }

  /** The individual reasons in {@link #problem}. */
  Stream<String> problems() {
    return usable() || !invalidatedBy.isEmpty()
        ? invalidatedBy.stream().map(ProblemWords::of)
        : Stream.of(problem);
  }
}
