package org.etcdbench.diagnose.rules;

import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.core.verdict.cause.LatencyMetric;

/** Says what a history lacks. */
final class HistoryCoverage {
  /** A fault that raises one of etcd's alerts could hide in this much missing time. */
  private static final Duration NOTABLE = Duration.ofMinutes(10);

  private static final double NOTABLE_SHARE = 0.05;

  private HistoryCoverage() {}

  static void check(History history, Conclusions found) {
    double[] any = history.total(Signal.HAS_LEADER);
    holes(history, point -> Double.isNaN(any[point]))
        .ifPresent(
            holes ->
                found.missing(
                    holes + ", for which Prometheus has no data",
                    "Check its retention and its targets."));
    history
        .of(Signal.HAS_LEADER)
        .forEach(
            (member, values) -> {
              // a failed scrape is reported as a problem
              double[] up = history.of(Signal.UP).getOrDefault(member, values);
              IntSummaryStatistics span = history.span(member);
              holes(
                      history,
                      point ->
                          point > span.getMin()
                              && point < span.getMax()
                              && Double.isNaN(values[point])
                              && Double.isNaN(up[point])
                              && !Double.isNaN(any[point]))
                  .ifPresent(
                      holes ->
                          found.missing(member + " for " + holes, "Read its log of that time."));
            });
    Stream.of(LatencyMetric.values()).forEach(metric -> latency(history, metric, found));
  }

  private static Optional<String> holes(History history, IntPredicate missing) {
    double[] shares =
        IntStream.range(0, history.points())
            .mapToDouble(point -> missing.test(point) ? 1 : 0)
            .toArray();
    double share = DoubleStream.of(shares).average().orElse(0);
    return Excess.of(history, shares, Excess.Scale.TIME_SHARE, value -> value > 0)
        .filter(holes -> share > NOTABLE_SHARE || holes.total().compareTo(NOTABLE) >= 0)
        .map(
            holes ->
                Units.percent(100 * share, share < 0.01 || share > 0.99 ? 1 : 0)
                    + " of the period, "
                    + holes.when(history));
  }

  private static void latency(History history, LatencyMetric metric, Conclusions found) {
    Set<String> members = history.of(Signal.HAS_LEADER).keySet();
    Set<String> with = history.of(Signal.of(metric)).keySet();
    List<String> without = members.stream().filter(member -> !with.contains(member)).toList();
    boolean expected =
        metric != LatencyMetric.REQUEST
            && (metric != LatencyMetric.ROUND_TRIP || members.size() != 1);
    if (expected && (with.isEmpty() || !without.isEmpty())) {
      found.missing(
          "the history of " + metric.noun() + (with.isEmpty() ? "" : " on " + Words.list(without)),
          "Check that Prometheus keeps the buckets of etcd's histograms.");
    }
  }
}
