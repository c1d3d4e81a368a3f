package org.etcdbench.diagnose.rules;

import com.google.common.collect.Comparators;
import com.google.common.math.PairedStatsAccumulator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The trend of the largest database, by least squares.
 *
 * @param bytesPerDay 0 if it does not grow steadily
 * @param observed the period of the fit, which ends with the last size
 * @param quotaReachedAt null if the quota is unknown, or more than ten years away
 */
public record Growth(
    String member,
    long dbBytes,
    double bytesPerDay,
    Duration observed,
    @Nullable Instant quotaReachedAt) {
  private static final int MIN_POINTS = 5;
  private static final double MAX_DAYS = 3650;
  private static final double SEC_PER_DAY = 86_400;

  /** A shorter fit would take one large write for a trend. */
  private static final Duration MIN_RECENT = Duration.ofMinutes(5);

  /** Each third of a fit must have this share of its growth. */
  private static final double MIN_SHARE_OF_THIRD = 0.1;

  /** The alert {@code etcdExcessiveDatabaseGrowth} looks this far ahead. */
  private static final Duration MIN_HORIZON = Duration.ofHours(4);

  private static final Duration MAX_HORIZON = Duration.ofDays(30);
  private static final int HORIZON_FACTOR = 4;

  /** Empty if too few sizes are known. Members that have left the cluster do not count. */
  public static Optional<Growth> of(History history) {
    int end = History.span(history.of(Signal.DB_BYTES).values()).getMax();
    return history.of(Signal.DB_BYTES).entrySet().stream()
        .filter(one -> History.span(List.of(one.getValue())).getMax() >= end - history.lagPoints())
        .flatMap(one -> of(history, one.getKey(), one.getValue()).stream())
        .max(Comparator.comparingLong(Growth::dbBytes));
  }

  /** Whether the quota is near. A trend says little about a time far beyond its observation. */
  boolean isDue(History history) {
    Duration horizon =
        Comparators.min(
            MAX_HORIZON, Comparators.max(MIN_HORIZON, observed.multipliedBy(HORIZON_FACTOR)));
    return quotaReachedAt != null
        && quotaReachedAt.isBefore(history.at(history.points()).plus(horizon));
  }

  /** Also fits ever shorter ends of the period, because a calm week would hide a recent runaway. */
  private static Optional<Growth> of(History history, String member, double[] sizes) {
    int[] known = IntStream.range(0, sizes.length).filter(i -> Double.isFinite(sizes[i])).toArray();
    int[] shrinks =
        IntStream.range(1, known.length)
            .filter(i -> sizes[known[i]] < sizes[known[i - 1]])
            .map(i -> known[i])
            .toArray();
    int first = shrinks.length == 0 ? 0 : shrinks[0];
    int[] usable = IntStream.of(known).filter(point -> point >= first).toArray();
    if (usable.length < MIN_POINTS) {
      return Optional.empty();
    }
    double[] peaks = peaks(sizes, shrinks);
    long dbBytes = (long) sizes[usable[usable.length - 1]];
    List<Growth> fits = new ArrayList<>();
    int fewest = Math.max(MIN_POINTS, (int) MIN_RECENT.dividedBy(history.step()));
    for (int count = usable.length; ; count = Math.max(fewest, count / 2)) {
      int[] points = Arrays.copyOfRange(usable, usable.length - count, usable.length);
      fits.add(fit(history, member, dbBytes, peaks, points));
      if (count <= fewest) {
        break;
      }
    }
    Growth longest =
        fits.stream().filter(one -> one.bytesPerDay() > 0).findFirst().orElse(fits.get(0));
    // among the fits that warn, the longest one stands unless growth has doubled since
    return Optional.of(
        fits.stream()
            .filter(one -> one.isDue(history))
            .reduce(
                (longer, shorter) ->
                    shorter.bytesPerDay() > 2 * longer.bytesPerDay() ? shorter : longer)
            .orElse(longest));
  }

  /** With regular defragmentation, only the growth of the peaks is a trend. */
  private static double[] peaks(double[] sizes, int[] shrinks) {
    int cycle =
        IntStream.range(1, shrinks.length).map(i -> shrinks[i] - shrinks[i - 1]).max().orElse(0);
    return IntStream.range(0, sizes.length)
        .mapToDouble(
            point ->
                Arrays.stream(sizes, Math.max(0, point - cycle), point + 1)
                    .filter(Double::isFinite)
                    .max()
                    .orElse(Double.NaN))
        .toArray();
  }

  private static Growth fit(
      History history, String member, long dbBytes, double[] sizes, int[] points) {
    int last = points[points.length - 1];
    double[] marks =
        IntStream.rangeClosed(0, 3)
            .mapToDouble(i -> sizes[points[(points.length - 1) * i / 3]])
            .toArray();
    double grown = marks[3] - marks[0];
    boolean steady =
        grown > 0
            && IntStream.range(0, 3)
                .allMatch(i -> marks[i + 1] - marks[i] >= MIN_SHARE_OF_THIRD * grown);
    PairedStatsAccumulator line = new PairedStatsAccumulator();
    IntStream.of(points).forEach(point -> line.add(point, sizes[point]));
    double perDay =
        steady
            ? Math.max(0, line.leastSquaresFit().slope()) * SEC_PER_DAY / history.step().toSeconds()
            : 0;
    double quotaBytes = history.last(Signal.QUOTA_BYTES, member);
    // a negative quota turns the limit off
    double days = quotaBytes < 0 ? Double.NaN : Math.max(0, quotaBytes - sizes[last]) / perDay;
    return new Growth(
        member,
        dbBytes,
        perDay,
        history.step().multipliedBy(last - points[0]),
        days >= 0 && days < MAX_DAYS
            ? history.at(last).plusSeconds((long) (days * SEC_PER_DAY))
            : null);
  }
}
