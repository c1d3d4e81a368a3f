package org.etcdbench.core.util;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;

/**
 * Medians of values in any order. An even count has two middle values: {@code lower} and {@code
 * upper} return one of them, and {@code of} their mean. A stored figure must keep its kind of
 * median to stay comparable. No method changes its argument.
 */
public final class Median {
  private Median() {}

  /** The middle value, or the mean of the two; NaN without values. */
  public static double of(double[] values) {
    if (values.length == 0) {
      return Double.NaN;
    }
    double[] sorted = sorted(values);
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }

  /** The lower median; NaN without values. */
  public static double lower(double[] values) {
    return values.length == 0 ? Double.NaN : sorted(values)[(values.length - 1) / 2];
  }

  /** The lower median of at least one value. */
  public static long lower(long[] values) {
    return sorted(values)[(values.length - 1) / 2];
  }

  /** The lower median of at least one value. */
  public static <T extends Comparable<? super T>> T lower(Collection<T> values) {
    return lower(values, Comparator.naturalOrder());
  }

  /** The lower median of at least one value. Equal values keep their order. */
  public static <T> T lower(Collection<T> values, Comparator<? super T> order) {
    return values.stream().sorted(order).toList().get((values.size() - 1) / 2);
  }

  /** The upper median; NaN without values. */
  public static double upper(double[] values) {
    return values.length == 0 ? Double.NaN : sorted(values)[values.length / 2];
  }

  /** The upper median of at least one value. */
  public static long upper(long[] values) {
    return sorted(values)[values.length / 2];
  }

  /** The upper median of at least one value. */
  public static <T extends Comparable<? super T>> T upper(Collection<T> values) {
    return upper(values, Comparator.naturalOrder());
  }

  /** The upper median of at least one value. Equal values keep their order. */
  public static <T> T upper(Collection<T> values, Comparator<? super T> order) {
    return values.stream().sorted(order).toList().get(values.size() / 2);
  }

  private static double[] sorted(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted;
  }

  private static long[] sorted(long[] values) {
    long[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted;
  }
}
