package org.etcdbench.report.summary;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.etcdbench.core.result.Cause;

/**
 * The figures of a test for one value of the compared key, over all its runs. What is not known is
 * NaN.
 *
 * @param value of the compared key; of a phase its name
 * @param runs that they are taken over
 * @param perSec successful requests per second
 * @param perSecErrorPct half the width of its 95% confidence interval, in percent of it
 * @param offeredPerSec what the schedule of a load at a rate asked for
 * @param medianMs median response time
 * @param longestMs greatest response time: all that is known of requests too rare for a median
 * @param latencyMs response time by the summary's latency metric
 * @param throughput how the throughput differs from that of the base
 * @param latency how the latency differs from that of the base
 * @param problem why these figures must not be used: {@code leader changed}; empty if they may
 * @param bottlenecks what limited the load, the first one first; empty where nobody looked
 * @param phases of a load that has them, each with figures of its own
 * @param meanMs mean response time
 * @param servedPerSec {@code perSec}, plus requests that were due too late to end in the window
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
    double servedPerSec) {

  /** The problem of a load that was too much, which still answers the question how much is. */
  static final String OVERLOADED = "overloaded";

  static final String PROBLEM_SEPARATOR = ", ";

  /** A cluster that does less than this share of what it was asked does not keep up. */
  private static final double KEPT_SHARE = 0.98;

  public Figures {
    Objects.requireNonNull(value, "value is null");
    Objects.requireNonNull(throughput, "throughput is null");
    Objects.requireNonNull(latency, "latency is null");
    Objects.requireNonNull(problem, "problem is null");
    bottlenecks = List.copyOf(bottlenecks);
    phases = List.copyOf(phases);
  }

  /** Without a mean. */
  public Figures(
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
      List<Figures> phases) {
    this(
        value,
        runs,
        perSec,
        perSecErrorPct,
        offeredPerSec,
        medianMs,
        longestMs,
        latencyMs,
        throughput,
        latency,
        problem,
        bottlenecks,
        phases,
        Double.NaN,
        perSec);
  }

  /** Whether they may be used. */
  public boolean usable() {
    return problem.isEmpty();
  }

  /** Whether the cluster did what a load at a rate asked for. */
  public boolean keptUp() {
    return usable() && servedPerSec >= KEPT_SHARE * offeredPerSec;
  }

  /** Whether the load at a rate was more than the cluster did. */
  public boolean fellBehind() {
    return runs > 0 && !keptUp() && (usable() || problem.contains(OVERLOADED));
  }

  /** The individual reasons in {@link #problem}. */
  Stream<String> problems() {
    return usable() ? Stream.empty() : Stream.of(problem.split(PROBLEM_SEPARATOR, -1));
  }
}
