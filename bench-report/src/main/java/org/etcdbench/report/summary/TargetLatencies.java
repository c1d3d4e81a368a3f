package org.etcdbench.report.summary;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.derived.Backlog;
import org.etcdbench.core.result.derived.Timeouts;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.util.Results;

/**
 * Response times as a target sees them. Tables show only successes, but here a request that timed
 * out is slower than any limit.
 */
final class TargetLatencies {
  /** Ranks a timeout above every success. It is reported as infinite. */
  private static final long NEVER_NS = Duration.ofDays(365).toNanos();

  private final long timeouts;
  private final boolean fellBehind;
  private final Measured measured;

  /**
   * Adds the timeouts of these iterations to their successes.
   *
   * @param successes the pooled figures of the same iterations
   */
  TargetLatencies(Measured successes, List<IterationResult> iterations) {
    this(successes, iterations, false);
  }

  private TargetLatencies(
      Measured successes, List<IterationResult> iterations, boolean generatorAtFault) {
    this.timeouts =
        iterations.stream()
            .filter(TargetLatencies::countsTimeouts)
            .flatMap(one -> one.outcomes().stream())
            .mapToLong(Timeouts::count)
            .sum();
    this.fellBehind = !generatorAtFault && Backlog.clusterFellBehind(iterations);
    // like the error rate, their share allows for the successes around a closed window
    double shareWithin =
        Math.max(1, successes.okCount()) / Math.max(1, successes.attempts() - successes.errors());
    this.measured =
        timeouts == 0 ? successes : ranked(iterations, (long) Math.ceil(timeouts * shareWithin));
  }

  static TargetLatencies of(ScenarioResult row) {
    // a slow generator also delays watch events, whose own counts cannot show that
    List<Finding> findings = row.verdict().findings();
    return new TargetLatencies(
        Measured.of(row),
        row.runs().stream().flatMap(run -> run.measured().stream()).toList(),
        Results.has(findings, Finding.Code.GENERATOR_LIMITED)
            && !Results.has(findings, Finding.Code.OVERLOADED));
  }

  /** Older results have neither field, and keep the outcomes of their targets. */
  private static boolean countsTimeouts(IterationResult iteration) {
    return iteration.schedule().map(ScheduleResult::fellBehind).isPresent()
        || iteration.recordedGenerator().map(GeneratorResult::okOutside).isPresent();
  }

  private static Measured ranked(List<IterationResult> iterations, long timeouts) {
    Histogram never = Latency.newHistogram();
    never.recordValueWithCount(NEVER_NS, timeouts);
    Latency all =
        Latency.merge(
            Stream.concat(
                    iterations.stream().map(IterationResult::ok),
                    Stream.of(Latency.of(never, 0, NEVER_NS, NEVER_NS)))
                .toList());
    return Measured.of(
        IterationResult.measurement(
            1, Instant.EPOCH, 0, List.of(new OutcomeResult(Outcome.OK, all, all, null)), Map.of()));
  }

  /** A response time in milliseconds; infinite if timeouts decide it, and NaN without data. */
  double ms(Metric metric) {
    double ns = metric.of(measured);
    boolean unbounded = ns >= NEVER_NS || (timeouts > 0 && metric.equals(Metrics.LATENCY_MEAN));
    return unbounded ? Double.POSITIVE_INFINITY : ns / Units.NS_PER_MS;
  }

  /** Whether there are enough requests for the metric. An unknown number is accepted. */
  boolean supports(Metric metric) {
    return !(measured.okCount() < metric.leastOk());
  }

  /** Whether the latencies would keep growing in a longer test, so that they meet no limit. */
  boolean fellBehind() {
    return fellBehind;
  }

  /** Says why the figure can differ from the table's; begins with a comma, or is empty. */
  String remark() {
    return (fellBehind ? ", overloaded" : "")
        + (timeouts == 0 ? "" : ", " + Units.grouped((double) timeouts, 0) + " timed out");
  }
}
