package org.etcdbench.core.internal.diagnosis;

import com.google.common.math.PairedStatsAccumulator;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The trend of the largest database since it was last defragmented, by least squares.
 *
 * @param observed the period of the fit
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

  /** Empty if too few sizes are known. */
  public static Optional<Growth> of(History history) {
    return history.of(Signal.DB_BYTES).entrySet().stream()
        .flatMap(one -> of(history, one.getKey(), one.getValue()).stream())
        .max(Comparator.comparingLong(Growth::dbBytes));
  }

  private static Optional<Growth> of(History history, String member, double[] sizes) {
    int[] known = IntStream.range(0, sizes.length).filter(i -> Double.isFinite(sizes[i])).toArray();
    int first = known.length - 1;
    while (first > 0 && sizes[known[first - 1]] <= sizes[known[first]]) {
      first--;
    }
    if (known.length - first < MIN_POINTS) {
      return Optional.empty();
    }
    PairedStatsAccumulator fit = new PairedStatsAccumulator();
    IntStream.of(known).skip(first).forEach(point -> fit.add(point, sizes[point]));
    int last = known[known.length - 1];
    // growth that stopped in the first half of the period is no trend
    boolean growing = sizes[last] > sizes[known[(first + known.length) / 2]];
    double perDay =
        growing ? fit.leastSquaresFit().slope() * SEC_PER_DAY / history.step().toSeconds() : 0;
    double quota = history.last(Signal.QUOTA_BYTES, member);
    double days = Math.max(0, quota - sizes[last]) / perDay;
    return Optional.of(
        new Growth(
            member,
            (long) sizes[last],
            perDay,
            history.step().multipliedBy(last - known[first]),
            days >= 0 && days < MAX_DAYS
                ? history.at(last).plusSeconds((long) (days * SEC_PER_DAY))
                : null));
  }
}
