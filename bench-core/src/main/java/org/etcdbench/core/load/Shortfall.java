package org.etcdbench.core.load;

import com.google.common.primitives.Doubles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.load.RequestSample.Entry;
import org.etcdbench.core.result.FinalBacklog;
import org.etcdbench.core.result.ScheduleResult;
import org.jspecify.annotations.Nullable;

/**
 * Whether a window's load was served. This is decided only here, for requests and watch events;
 * throughput, verdicts, targets and capacity trials read the stored decision. Only a {@link
 * FinalBacklog} can still be excused, by evidence from outside the window.
 *
 * @param shareOfLate of the successes that ended after the window, the share that its throughput
 *     leaves out; 0 if the load was served
 */
record Shortfall(boolean fellBehind, double shareOfLate, @Nullable FinalBacklog finalBacklog) {
  private static final Shortfall NONE = new Shortfall(false, 0, null);

  /** Each type and member is another chance of a false alarm, so it needs a larger rise. */
  private static final int MARGIN_OF_SUBSET = 2;

  /** A backlog that lasts longer is no passing disturbance, however long the window is. */
  private static final long MAX_FINAL_NS = Duration.ofSeconds(10).toNanos();

  /**
   * Decides for a window whose requests have all ended.
   *
   * @param sample in the order in which it was due
   * @param okLate the part of {@code ok} that ended after the window
   * @param gaveUp whether requests were abandoned because they had waited too long
   */
  static Shortfall of(List<Entry> sample, long windowNs, long ok, long okLate, boolean gaveUp) {
    if (sample.isEmpty() || windowNs == 0) {
      return gaveUp ? new Shortfall(true, 1, null) : NONE;
    }
    double weight = Math.max(1, (double) ok / sample.size());
    List<LatencyTrend> queued = queued(sample, weight, windowNs);
    if (!gaveUp && queued.isEmpty()) {
      return NONE;
    }
    LatencyTrend all = new LatencyTrend(sample, weight * sample.size(), windowNs, 1);
    double behind = ok - served(all, windowNs, ok, okLate);
    boolean drained = !gaveUp && sample.stream().noneMatch(Entry::timedOut);
    return new Shortfall(
        true,
        Doubles.constrainToRange(behind / Math.max(1, okLate), 0, 1),
        // a ramp has not shown that its final rate can be served
        drained && !all.rampsUp()
            ? finalBacklog(sample, queued, weight, windowNs).orElse(null)
            : null);
  }

  /**
   * The trends that show a queue.
   *
   * @param weight the number of requests that each entry stands for
   */
  private static List<LatencyTrend> queued(List<Entry> sample, double weight, long windowNs) {
    return queues(sample)
        .flatMap(
            some ->
                trends(some, weight, windowNs, some.size() < sample.size() ? MARGIN_OF_SUBSET : 1))
        .filter(LatencyTrend::showsQueue)
        .toList();
  }

  /** The requests that can have a queue of their own: all, each type, and each member's. */
  private static Stream<List<Entry>> queues(List<Entry> sample) {
    return Stream.concat(
        Stream.of(sample),
        Stream.<Function<Entry, Object>>of(Entry::kind, Entry::member)
            .flatMap(key -> sample.stream().collect(Collectors.groupingBy(key)).values().stream())
            .filter(some -> some.size() < sample.size()));
  }

  /** The response times as they were, and as they would have been in order of arrival. */
  private static Stream<LatencyTrend> trends(
      List<Entry> queue, double weight, long windowNs, int margin) {
    return Stream.of(queue, new UnorderedQueue(queue).inOrder())
        .filter(some -> !some.isEmpty())
        .map(
            some ->
                new LatencyTrend(
                    some, weight * some.size(), windowNs / queue.size() * some.size(), margin));
  }

  /** Empty unless every queue formed near the end, and the load was served until then. */
  private static Optional<FinalBacklog> finalBacklog(
      List<Entry> sample, List<LatencyTrend> queued, double weight, long windowNs) {
    List<LatencyTrend.Onset> onsets = queued.stream().flatMap(LatencyTrend::onsets).toList();
    long sinceNs = onsets.stream().mapToLong(LatencyTrend.Onset::dueNs).min().orElseThrow();
    long lengthNs = sample.get(sample.size() - 1).dueNs() - sinceNs;
    List<Entry> earlier = sample.stream().filter(one -> one.dueNs() <= sinceNs).toList();
    boolean recovered = onsets.stream().allMatch(LatencyTrend.Onset::recoveredBefore);
    return lengthNs <= Math.min(windowNs / 2, MAX_FINAL_NS)
            && queued(earlier, weight, windowNs - lengthNs).isEmpty()
        ? Optional.of(new FinalBacklog(lengthNs, recovered, false))
        : Optional.empty();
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
    return counts.withShortfall(
        Math.round(counts.okLate() * shareOfLate), fellBehind, finalBacklog);
  }
}
