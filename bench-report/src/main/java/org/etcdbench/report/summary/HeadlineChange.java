package org.etcdbench.report.summary;

import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.Interval;

/**
 * One change of a headline, such as the cost of 7 members for writes to the leader. Every format
 * takes the headline's figures from these values.
 *
 * @param test the test's name for people, such as {@code Writes to the leader}
 * @param load such as {@code 100 clients}; empty if it is unknown, or if loads are compared
 * @param scenario the test behind {@code other}; for a prediction, the test that was measured
 * @param metric what changes, such as throughput
 * @param ratio other ÷ base, for the metric: a throughput ratio of 0.85 is a loss of 15%
 * @param interval the ratio's interval, with at least 95% confidence, which includes the error of
 *     an estimate or prediction, and contains 1 unless the change is significant; empty if the
 *     decision is {@code PRELIMINARY} or {@code UNKNOWN}
 * @param decision {@code UNKNOWN} if members queued for this machine's CPUs, so that the ratio says
 *     little about etcd
 * @param runs the number of runs behind the ratio, on the side that has fewer
 * @param quantity the meaning and unit of the two figures
 */
public record HeadlineChange(
    String test,
    String load,
    Scenario scenario,
    Metric metric,
    double ratio,
    Optional<Interval> interval,
    Change.Kind decision,
    Basis basis,
    int runs,
    Quantity quantity,
    Side base,
    Side other) {

  public HeadlineChange {
    Objects.requireNonNull(test, "test is null");
    Objects.requireNonNull(load, "load is null");
    Objects.requireNonNull(scenario, "scenario is null");
    Objects.requireNonNull(metric, "metric is null");
    Objects.requireNonNull(interval, "interval is null");
    Objects.requireNonNull(decision, "decision is null");
    Objects.requireNonNull(basis, "basis is null");
    Objects.requireNonNull(quantity, "quantity is null");
    Objects.requireNonNull(base, "base is null");
    Objects.requireNonNull(other, "other is null");
  }

  /** How a ratio was obtained. */
  public enum Basis {
    /** The metric itself was measured on both sides. */
    MEASURED,
    /** Both sizes ran on one machine, and the ratio is that expected on separate machines. */
    ESTIMATED,
    /** Only the baseline ran, and the other side comes from a model. */
    PREDICTED
  }

  /** The figures that a ratio is computed from. */
  public enum Quantity {
    /** Successful requests per second. */
    REQUESTS_PER_SEC,
    /** A latency in milliseconds. If the metric is throughput, the ratio is base ÷ other. */
    LATENCY_MS,
    /**
     * The busiest member's CPU time per request, in microseconds. The ratio is base ÷ other. Only
     * the ratio applies to other machines, so the figures say nothing about capacity.
     */
    BUSIEST_MEMBER_CPU_US,
    /** The number of members that serve requests, each of them without the others. */
    SERVING_MEMBERS,
    /**
     * The CPU time of all members per request, in microseconds. If two results alternated, the
     * ratio is the trimmed mean of their runs' ratios instead of the quotient.
     */
    MEMBERS_CPU_US,
    /** The largest member's peak memory, in bytes. The ratio is as for {@link #MEMBERS_CPU_US}. */
    MEMORY_BYTES
  }

  /**
   * One side of the comparison.
   *
   * @param value the value of the compared key, such as {@code 7}
   * @param figure in the unit of the {@link Quantity}
   */
  public record Side(String value, double figure) {}

  /** The ratio, its interval and the decision, in the form that tables use. */
  public Change change() {
    if (decision == Change.Kind.PRELIMINARY) {
      return Change.preliminary(metric, ratio);
    }
    return new Change(
        decision,
        ratio,
        interval.map(Interval::low).orElse(Double.NaN),
        interval.map(Interval::high).orElse(Double.NaN));
  }

  /**
   * The decision for people, such as {@code worse}. An undecided change states what is known, such
   * as {@code at most 7% worse}. Programs should use {@link #decision}.
   */
  public String verdict() {
    return switch (decision) {
      case BETTER -> "better";
      case WORSE -> "worse";
      case SAME -> "same";
      case UNCLEAR -> ChangeText.bound(change(), metric);
      case PRELIMINARY -> "too few runs";
      case UNKNOWN -> "unknown";
    };
  }
}
