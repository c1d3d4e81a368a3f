package org.etcdbench.core.load;

import com.google.common.primitives.Doubles;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.load.RequestSample.Entry;
import org.etcdbench.core.result.ScheduleResult;

/**
 * Whether a window's load was served. This is decided only here, for requests and watch events;
 * throughput, verdicts, targets and capacity trials read the stored decision.
 *
 * @param shareOfLate of the successes that ended after the window, the share that its throughput
 *     leaves out; 0 if the load was served
 */
record Shortfall(boolean fellBehind, double shareOfLate) {
  private static final Shortfall NONE = new Shortfall(false, 0);

  /** Each type and member is another chance of a false alarm, so it needs a larger rise. */
  private static final int MARGIN_OF_SUBSET = 2;

  /**
   * Decides for a window whose requests have all ended.
   *
   * @param sample in the order in which it was due
   * @param okLate the part of {@code ok} that ended after the window
   * @param gaveUp whether requests were abandoned because they had waited too long
   */
  static Shortfall of(List<Entry> sample, long windowNs, long ok, long okLate, boolean gaveUp) {
    if (sample.isEmpty() || windowNs == 0) {
      return gaveUp ? new Shortfall(true, 1) : NONE;
    }
    double weight = Math.max(1, (double) ok / sample.size());
    Function<List<Entry>, LatencyTrend> trend =
        some ->
            new LatencyTrend(
                some,
                weight * some.size(),
                windowNs,
                some.size() < sample.size() ? MARGIN_OF_SUBSET : 1);
    if (!gaveUp && queues(sample).map(trend).noneMatch(LatencyTrend::showsQueue)) {
      return NONE;
    }
    double behind = ok - served(trend.apply(sample), windowNs, ok, okLate);
    return new Shortfall(true, Doubles.constrainToRange(behind / Math.max(1, okLate), 0, 1));
  }

  /** The requests that can have a queue of their own: all, each type, and each member's. */
  private static Stream<List<Entry>> queues(List<Entry> sample) {
    return Stream.concat(
        Stream.of(sample),
        Stream.<Function<Entry, Object>>of(Entry::kind, Entry::member)
            .flatMap(key -> sample.stream().collect(Collectors.groupingBy(key)).values().stream())
            .filter(some -> some.size() < sample.size()));
  }

  /** The successes in the window's length, at the rate at which they completed. */
  private static double served(LatencyTrend trend, long windowNs, long ok, long okLate) {
    // Nothing completes during the first response time, so the rate is taken after it.
    double servingNs = windowNs - trend.baseNs();
    // Otherwise too few completed in time, and the slope is the offered ÷ the served rate − 1.
    return servingNs > windowNs / 2.0
        ? (ok - okLate) * (windowNs / servingNs)
        : ok / (1 + trend.slope());
  }

  /** Adds this decision to the counts of the window, or of one of its request types. */
  ScheduleResult addTo(ScheduleResult counts) {
    return new ScheduleResult(
        counts.due(),
        counts.sent(),
        counts.endedLate(),
        counts.okLate(),
        counts.waited(),
        counts.mostBacklog(),
        Math.round(counts.okLate() * shareOfLate),
        fellBehind);
  }
}
