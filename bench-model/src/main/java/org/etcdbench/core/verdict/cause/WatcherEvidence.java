package org.etcdbench.core.verdict.cause;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Words;
import org.etcdbench.core.verdict.cause.WatcherDelays.Threshold;

/** Finds the members on which a test's requests waited for a lagging watcher. */
record WatcherEvidence(ScenarioResult result) {
  /** Healthy watchers under a heavy load are slow only for moments. */
  private static final double MIN_SHARE_OF_SCRAPES = 0.25;

  /** The members that had one in at least half of the runs. */
  List<String> members() {
    // a serializable read does not wait for applies
    if (!result.scenario().needsQuorum()) {
      return List.of();
    }
    Multiset<String> runs = TreeMultiset.create();
    for (RunResult run : result.measuredRuns()) {
      run.observations().stream()
          .flatMap(observed -> observed.members().stream())
          .filter(member -> served(member, run) && lagged(member))
          .forEach(member -> runs.add(member.member()));
    }
    return runs.elementSet().stream()
        .filter(member -> 2 * runs.count(member) >= result.measuredRuns().size())
        .toList();
  }

  Optional<String> text() {
    List<String> members = members();
    return members.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "requests waited for a lagging watcher on "
                + Words.list(members)
                + ": while it was behind, applies were often blocked for over "
                + Threshold.SHORT.ms()
                + " ms, which backend commits do not explain"
                + (result.scenario().watchers() == 0
                    ? ""
                    : "; it may be one of the test's own watchers"));
  }

  /** The lock is the member's own, so the clients of other members do not wait. */
  private static boolean served(MemberMetrics member, RunResult run) {
    return run.pinned().stream().anyMatch(conns -> conns.startsWith(member.member() + "="));
  }

  private static boolean lagged(MemberMetrics member) {
    return oftenSlow(member)
        && Stream.of(Threshold.values())
            .anyMatch(threshold -> WatcherDelays.of(new Scraped(member), threshold).frequent());
  }

  /**
   * A stored result may have only the number of slow watchers. Its mean divided by its maximum is a
   * lower bound of the share.
   */
  private static boolean oftenSlow(MemberMetrics member) {
    return member
        .gauge(EtcdMetric.HAS_SLOW_WATCHERS.id())
        .or(() -> member.gauge(EtcdMetric.SLOW_WATCHERS.id()))
        .filter(slow -> slow.max() > 0)
        .filter(slow -> slow.min() > 0 || slow.mean() >= MIN_SHARE_OF_SCRAPES * slow.max())
        .isPresent();
  }

  private record Scraped(MemberMetrics member) implements WatcherDelays.Counts {
    @Override
    public double increase(EtcdMetric counter) {
      return member.counter(counter.id()).map(MetricReading.Counter::increase).orElse(0.0);
    }

    @Override
    public double observations(EtcdMetric histogram) {
      return above(histogram, 0).orElse(0);
    }

    @Override
    public OptionalDouble above(EtcdMetric histogram, double boundSeconds) {
      return member.series(histogram, MetricReading.Histogram.class).stream()
          .mapToDouble(series -> series.count() - atMost(series, boundSeconds))
          .reduce(Double::sum);
    }

    private static long atMost(MetricReading.Histogram series, double boundSeconds) {
      return series.buckets().stream()
          .filter(bucket -> bucket.le() <= boundSeconds)
          .mapToLong(MetricReading.Bucket::count)
          .max()
          .orElse(0);
    }
  }
}
