package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.Interval;

/**
 * What a change of the cluster size did to one test of a result.
 *
 * @param base the test at the baseline size
 * @param row the test at the other size
 * @param sharedCpus whether members queued for the same CPUs, so that the loss of the larger
 *     cluster is only an upper bound
 */
public record TestChange(
    HeadlineChange change, ScenarioResult base, ScenarioResult row, boolean sharedCpus) {
  private static final Set<Metric> RECIPROCAL = Set.of(Metrics.QPS, Metrics.LATENCY_MEAN);

  /** The time of a request in the larger cluster ÷ that in the smaller one. */
  public double slowdown() {
    return slowdown(change.ratio());
  }

  /** The slowdown that a ratio of this change's metric stands for. */
  double slowdown(double ratio) {
    boolean grew = row.scenario().members() > base.scenario().members();
    return grew == (change.metric().better() == Metric.Better.HIGHER) ? 1 / ratio : ratio;
  }

  /** The end of the interval at which the larger cluster is slowest; empty without an interval. */
  Optional<Double> worstRatio() {
    return change
        .interval()
        .map(ends -> slowdown(ends.low()) > slowdown(ends.high()) ? ends.low() : ends.high());
  }

  public boolean isLoss() {
    return slowdown() > 1;
  }

  /** Whether the runs give neither a ratio nor a useful bound. */
  public boolean isUnknown() {
    return change.interval().isEmpty() ? sharedCpus : ChangeText.boundsNothing(change.change());
  }

  /**
   * The same change in another metric; empty if it does not follow. With a fixed number of clients,
   * mean latency is the reciprocal of throughput (Little's law).
   */
  Optional<TestChange> in(Metric metric) {
    if (metric.equals(change.metric())) {
      return Optional.of(this);
    }
    if (!RECIPROCAL.containsAll(List.of(metric, change.metric()))
        || KeyFigures.timed(row.scenario())) {
      return Optional.empty();
    }
    HeadlineChange reciprocal =
        new HeadlineChange(
            change.test(),
            change.load(),
            change.scenario(),
            metric,
            1 / change.ratio(),
            change.interval().map(ends -> new Interval(1 / ends.high(), 1 / ends.low())),
            change.decision(),
            change.basis(),
            change.runs(),
            change.quantity(),
            change.base(),
            change.other());
    return Optional.of(new TestChange(reciprocal, base, row, sharedCpus));
  }
}
