package org.etcdbench.core.run.steady;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.DoublePredicate;

/**
 * Per-second throughput, mean response time and error rate of a run. Immutable.
 *
 * <p>A second without completed requests has throughput 0. Its other values are NaN and are ignored
 * in calculations.
 */
public final class SteadySeries {
  private final double[] throughputPerSec;
  private final double[] meanResponseNs;
  private final double[] badShare;

  private SteadySeries(double[] throughputPerSec, double[] meanResponseNs, double[] badShare) {
    this.throughputPerSec = throughputPerSec;
    this.meanResponseNs = meanResponseNs;
    this.badShare = badShare;
  }

  /**
   * Creates a series from copies of three equally long arrays.
   *
   * @param throughputPerSec successful requests, at least 0
   * @param meanResponseNs their mean response time, at least 0; NaN without requests
   * @param badShare the fraction of errors and timeouts, 0..1; NaN without requests
   * @throws IllegalArgumentException if lengths differ or a value is out of range
   */
  public static SteadySeries of(
      double[] throughputPerSec, double[] meanResponseNs, double[] badShare) {
    int seconds = throughputPerSec.length;
    if (meanResponseNs.length != seconds || badShare.length != seconds) {
      throw new IllegalArgumentException(
          "series must have the same length, got: throughput "
              + seconds
              + ", mean response time "
              + meanResponseNs.length
              + ", error rate "
              + badShare.length);
    }
    check("throughput must be >= 0", throughputPerSec, x -> x >= 0 && Double.isFinite(x));
    check(
        "mean response time must be >= 0",
        meanResponseNs,
        x -> Double.isNaN(x) || (x >= 0 && Double.isFinite(x)));
    check("error rate must be 0..1", badShare, x -> Double.isNaN(x) || (x >= 0 && x <= 1));
    return new SteadySeries(throughputPerSec.clone(), meanResponseNs.clone(), badShare.clone());
  }

  private static void check(String rule, double[] values, DoublePredicate allowed) {
    for (int second = 0; second < values.length; second++) {
      if (!allowed.test(values[second])) {
        throw new IllegalArgumentException(
            rule + ", got: " + values[second] + " in second " + second);
      }
    }
  }

  public int seconds() {
    return throughputPerSec.length;
  }

  /**
   * The seconds {@code from} (included) to {@code to} (not included).
   *
   * @throws IndexOutOfBoundsException unless 0 <= from <= to <= seconds
   */
  public SteadySeries slice(int from, int to) {
    Objects.checkFromToIndex(from, to, seconds());
    return new SteadySeries(
        Arrays.copyOfRange(throughputPerSec, from, to),
        Arrays.copyOfRange(meanResponseNs, from, to),
        Arrays.copyOfRange(badShare, from, to));
  }

  /** Returns the internal array, which callers must not modify. */
  double[] throughputPerSec() {
    return throughputPerSec;
  }

  double[] meanResponseNs() {
    return meanResponseNs;
  }

  double[] badShare() {
    return badShare;
  }
}
