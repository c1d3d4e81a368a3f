package org.etcdbench.core.load;

import com.google.common.primitives.Doubles;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.load.RequestSample.Entry;
import org.etcdbench.core.util.Median;

/**
 * Follows response times through a window. Behind a queue, each request waits longer than the one
 * before. A stall instead raises the response time in one step, after which it falls.
 */
final class LatencyTrend {
  /** Fewer requests rise in order, or all time out, too often by chance. */
  private static final int MIN_REQUESTS = 5;

  /** A busy machine can build a shorter queue in the last moments of a healthy window. */
  private static final double MIN_FINAL_RISE_NS = 150e6;

  /** In a long window, a smaller share of its length is an incident, not a lack of capacity. */
  private static final double MIN_FINAL_RISE_SHARE = 0.01;

  /** An M/M/1 queue at 90% of its capacity is this long for 0.5% of the time. */
  private static final int CHANCE_REQUESTS = 50;

  /** A ramp moves more requests than this into the second half, in standard deviations. */
  private static final int RAMP_DEVIATIONS = 3;

  /** A rise that is worth fewer requests does not show that any waited for another. */
  private static final int MIN_QUEUED = 2;

  /** Six median absolute deviations are four standard deviations of normal noise. */
  private static final int NOISE_DEVIATIONS = 6;

  /** Fast requests vary least, and slow ones show a queue in which only some connections wait. */
  private static final List<Integer> PERCENTILES = List.of(25, 75);

  private static final int MAX_GROUPS = 100;
  private static final int TENTHS = 10;

  /** Only 0.05% of random orders have this few falling pairs among their 45 (Kendall's test). */
  private static final int MAX_FALLING_PAIRS = 5;

  /** Periodic syncs can imitate a smaller slope, if their period is close to a tenth's length. */
  private static final double MIN_SLOPE = 0.01;

  /** The response time of healthy members drifts by less. */
  private static final double MIN_STEADY_RISE_NS = 25e6;

  /** An earlier queue is similar to the final one if it reached this share of its height. */
  private static final double SIMILAR_SHARE = 0.75;

  private final List<Entry> sample;
  private final double windowNs;
  private final double margin;

  /** The mean time between requests. */
  private final double intervalNs;

  /** A request that stands for its group, and its rank in the sample. */
  private record Point(int rank, double dueNs, double responseNs) {
    double doneNs() {
      return dueNs + responseNs;
    }
  }

  /**
   * The start of the queue with which a window ended.
   *
   * @param dueNs of the last request that did not meet it
   * @param recoveredBefore whether a similar queue had been worked off by then
   */
  record Onset(long dueNs, boolean recoveredBefore) {}

  /**
   * Creates the trend.
   *
   * @param sample in the order in which it was due
   * @param requests the number that the sample stands for
   * @param margin multiplies the rise that is tolerated
   */
  LatencyTrend(List<Entry> sample, double requests, long windowNs, double margin) {
    this.margin = margin;
    this.sample = sample;
    this.windowNs = (double) windowNs;
    this.intervalNs = windowNs / requests;
  }

  /** Whether the window ended with a queue that no single stall explains, or without responses. */
  boolean showsQueue() {
    return sample.size() >= MIN_REQUESTS
        && (endsInTimeouts()
            || PERCENTILES.stream().anyMatch(one -> endsHigh(one) || risesSteadily(one)));
  }

  private boolean endsInTimeouts() {
    return sample.stream().skip(sample.size() - (long) MIN_REQUESTS).allMatch(Entry::timedOut);
  }

  /**
   * etcd works off its queue faster once no more requests arrive, so the last ones can wait half as
   * long as the oldest that were outstanding at the end. Both are checked.
   */
  private boolean endsHigh(double percentile) {
    List<Point> groups = groups(percentile);
    return lastIsQueued(groups) || lastIsQueued(groups.subList(0, oldestAtEnd(groups) + 1));
  }

  /** A small sample needs small groups, but a group of one would follow every slow request. */
  private List<Point> groups(double percentile) {
    return points(
        (int) Doubles.min(sample.size(), 2 * Math.sqrt(sample.size()) + 1, MAX_GROUPS), percentile);
  }

  /** The first of the last groups that were outstanding at the end, within the second half. */
  private int oldestAtEnd(List<Point> groups) {
    double endNs = (double) sample.get(sample.size() - 1).dueNs();
    int oldest = groups.size() - 1;
    while (oldest > groups.size() / 2 && groups.get(oldest - 1).doneNs() > endNs) {
      oldest--;
    }
    return oldest;
  }

  /** When the queue began, for each percentile that shows it. There is one if it shows a queue. */
  Stream<Onset> onsets() {
    Onset atOnce = new Onset(sample.get(0).dueNs(), false);
    return endsInTimeouts() || PERCENTILES.stream().anyMatch(this::risesSteadily)
        ? Stream.of(atOnce)
        : PERCENTILES.stream().filter(this::endsHigh).map(one -> onset(groups(one)));
  }

  /** Goes back from the end to the last group with the usual response time. */
  private Onset onset(List<Point> groups) {
    double[] responsesNs = groups.stream().mapToDouble(Point::responseNs).toArray();
    double[] earlyNs = Arrays.copyOf(responsesNs, groups.size() / 2);
    double usualNs = Arrays.stream(earlyNs).sorted().toArray()[earlyNs.length / 4];
    double limitNs =
        usualNs
            + Doubles.constrainToRange(
                noiseNs(stepsNs(earlyNs)), MIN_STEADY_RISE_NS, MIN_FINAL_RISE_NS);
    int last = oldestAtEnd(groups);
    while (last > 0 && responsesNs[last] > limitNs) {
      last--;
    }
    double earlierNs = Doubles.max(Arrays.copyOf(responsesNs, last + 1)) - usualNs;
    return new Onset(
        (long) groups.get(last).dueNs(),
        earlierNs >= SIMILAR_SHARE * (Doubles.max(responsesNs) - usualNs));
  }

  private static double[] stepsNs(double[] responsesNs) {
    return IntStream.range(1, responsesNs.length)
        .mapToDouble(i -> responsesNs[i] - responsesNs[i - 1])
        .toArray();
  }

  /** Compares the last group with each earlier one, less the longest stall between them. */
  private boolean lastIsQueued(List<Point> groups) {
    double[] stepsNs = stepsNs(groups.stream().mapToDouble(Point::responseNs).toArray());
    double noiseNs = noiseNs(stepsNs);
    double toleratedNs =
        margin
            * Doubles.max(
                MIN_FINAL_RISE_NS, MIN_FINAL_RISE_SHARE * windowNs, MIN_QUEUED * intervalNs);
    double riseNs = 0;
    double stallNs = 0;
    boolean burst = false;
    for (int i = stepsNs.length - 1; i >= 0; i--) {
      riseNs += stepsNs[i];
      // A stall that begins within a group is spread over two steps.
      double jumpNs = stepsNs[i] + (i + 1 < stepsNs.length ? Math.max(0, stepsNs[i + 1]) : 0);
      stallNs = Math.max(stallNs, jumpNs);
      // A step within the noise is no stall, but the rise must not consist of it alone.
      double queuedNs = stallNs > noiseNs ? riseNs - stallNs : riseNs;
      if (queuedNs > toleratedNs && riseNs - stallNs > noiseNs / 2) {
        // Earlier groups would add time in which the server was idle.
        burst = burst || isBurst(groups.get(i), groups.get(stepsNs.length), queuedNs);
        if (!burst || queuedNs > CHANCE_REQUESTS * intervalNs) {
          return true;
        }
      }
    }
    return false;
  }

  /** The largest step that chance explains. */
  private static double noiseNs(double[] stepsNs) {
    double usualNs = Median.upper(stepsNs);
    return NOISE_DEVIATIONS
        * Median.upper(Arrays.stream(stepsNs).map(ns -> Math.abs(ns - usualNs)).toArray());
  }

  /** Whether these requests queued only because they happened to arrive above the mean rate. */
  private boolean isBurst(Point from, Point to, double queuedNs) {
    double servedInNs = to.dueNs() - from.dueNs() + queuedNs;
    return servedInNs < windowNs * (to.rank() - from.rank()) / sample.size() && !rampsUp();
  }

  boolean rampsUp() {
    double middleNs = sample.get(0).dueNs() + windowNs / 2;
    long later = sample.stream().filter(one -> one.dueNs() > middleNs).count();
    return 2 * later - sample.size() > RAMP_DEVIATIONS * Math.sqrt(sample.size());
  }

  /** Finds a rise through the whole window that is too small or too noisy for {@link #endsHigh}. */
  private boolean risesSteadily(double percentile) {
    if (sample.size() < TENTHS) {
      return false;
    }
    double[] slopes = sortedSlopes(points(TENTHS, percentile));
    double riseNs = Median.upper(slopes) * windowNs;
    // Chance makes a short queue grow too, but not in every tenth.
    double lowSlope = slopes[riseNs > CHANCE_REQUESTS * intervalNs ? MAX_FALLING_PAIRS : 0];
    return riseNs > margin * Math.max(MIN_STEADY_RISE_NS, MIN_QUEUED * intervalNs)
        && lowSlope >= MIN_SLOPE;
  }

  /** The response time before the queue grew. The sample must not be empty. */
  double baseNs() {
    Point first = point(0, Math.min(sample.size(), MIN_REQUESTS), 50);
    return points(Math.min(sample.size(), TENTHS), 50).stream()
        .mapToDouble(Point::responseNs)
        .reduce(first.responseNs(), Math::min);
  }

  /** The seconds by which the response time rose in each second (Theil-Sen); at least 0. */
  double slope() {
    double[] slopes = sortedSlopes(points(Math.min(sample.size(), TENTHS), 50));
    return slopes.length == 0 ? 0 : Math.max(0, Median.upper(slopes));
  }

  private List<Point> points(int groups, double percentile) {
    int size = sample.size();
    return IntStream.range(0, groups)
        .mapToObj(i -> point(i * size / groups, (i + 1) * size / groups, percentile))
        .toList();
  }

  private Point point(int from, int to, double percentile) {
    int rank =
        IntStream.range(from, to)
            .boxed()
            .sorted(Comparator.comparingLong(i -> sample.get(i).responseNs()))
            .toList()
            .get((int) ((to - from - 1) * percentile / 100));
    return new Point(
        rank, (double) sample.get(rank).dueNs(), (double) sample.get(rank).responseNs());
  }

  private static double[] sortedSlopes(List<Point> points) {
    DoubleStream.Builder slopes = DoubleStream.builder();
    for (int i = 0; i < points.size(); i++) {
      Point from = points.get(i);
      for (Point to : points.subList(i + 1, points.size())) {
        slopes.add((to.responseNs() - from.responseNs()) / Math.max(1, to.dueNs() - from.dueNs()));
      }
    }
    return slopes.build().sorted().toArray();
  }
}
