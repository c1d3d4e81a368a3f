package org.etcdbench.core.result;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.util.Require;

/** A summary of one metric over a period, in the unit that the metric's name ends with. */
public sealed interface MetricReading {

  /**
   * A monotonically increasing metric, even if etcd declares it as a gauge.
   *
   * @param increase the non-negative increase; a lower bound if the member restarted
   */
  record Counter(double increase) implements MetricReading {
    public Counter {
      atLeastZero("increase", increase);
    }
  }

  /** A gauge, summarized over the scrapes that included it. Changes between scrapes are missed. */
  record Gauge(double first, double last, double min, double max, double mean)
      implements MetricReading {
    public Gauge {
      if (!(min <= first && first <= max && min <= last && last <= max)
          || !(min <= mean && mean <= max)
          || Double.isInfinite(min)
          || Double.isInfinite(max)) {
        throw new IllegalArgumentException(
            "first, last and mean must be finite and within min..max, got: "
                + List.of(first, last, mean, min, max));
      }
    }
  }

  /**
   * The observations added to a histogram during the period.
   *
   * @param buckets cumulative buckets with ascending, finite bounds, as in Prometheus. Only the
   *     last of the leading empty buckets and the first of the trailing full buckets are kept.
   *     Observations above the last bound appear only in {@code count} and {@code sum}.
   */
  record Histogram(long count, double sum, List<Bucket> buckets) implements MetricReading {
    public Histogram {
      buckets = List.copyOf(buckets);
      if (count < 0 || !Double.isFinite(sum)) {
        throw new IllegalArgumentException(
            "count must be >= 0 and sum finite, got: " + count + ", " + sum);
      }
      double bound = Double.NEGATIVE_INFINITY;
      long below = 0;
      for (Bucket bucket : buckets) {
        if (bucket.le() <= bound || bucket.count() < below || bucket.count() > count) {
          throw new IllegalArgumentException(
              "bounds and cumulative counts must be ascending, with counts up to "
                  + count
                  + ", got: "
                  + buckets);
        }
        bound = bucket.le();
        below = bucket.count();
      }
    }

    /** Mean of the observed values, exact; empty if there are none. */
    public OptionalDouble mean() {
      return count == 0 ? OptionalDouble.empty() : OptionalDouble.of(sum / count);
    }

    /**
     * Estimates a quantile by linear interpolation within its bucket, like Prometheus' {@code
     * histogram_quantile}. A first bucket with a positive bound starts at 0. Empty without
     * observations or buckets.
     *
     * @param q above 0, at most 1
     */
    public Optional<Quantile> quantile(double q) {
      checkArgument(q > 0 && q <= 1, "q must be > 0 and <= 1, got: %s", q);
      if (count == 0 || buckets.isEmpty()) {
        return Optional.empty();
      }
      double rank = q * count;
      double below = 0;
      double from = Math.min(0, buckets.get(0).le());
      for (Bucket bucket : buckets) {
        if (bucket.count() >= rank) {
          double share = (rank - below) / (bucket.count() - below);
          double value = from + (bucket.le() - from) * share;
          return Optional.of(new Quantile(value, from, bucket.le()));
        }
        below = bucket.count();
        from = bucket.le();
      }
      return Optional.of(new Quantile(from, from, Double.POSITIVE_INFINITY));
    }
  }

  /**
   * One bucket of a histogram.
   *
   * @param le the finite, inclusive upper bound
   * @param count number of observations up to the bound
   */
  record Bucket(double le, long count) {
    public Bucket {
      checkArgument(Double.isFinite(le), "le must be finite, got: %s", le);
      Require.atLeast("count", count, 0);
    }
  }

  /**
   * An estimated quantile with the bounds of its bucket.
   *
   * @param value the estimate; the same as {@code atLeast} where that is all that is known
   * @param atLeast the lower bound of its bucket
   * @param atMost the upper bound of its bucket; infinite above the last bound
   */
  record Quantile(double value, double atLeast, double atMost) {
    /** Returns whether the quantile exceeds the last bucket, so only a lower bound is known. */
    public boolean lowerLimitOnly() {
      return atMost == Double.POSITIVE_INFINITY;
    }
  }

  private static void atLeastZero(String name, double value) {
    if (!(value >= 0) || Double.isInfinite(value)) {
      throw new IllegalArgumentException(name + " must be >= 0 and finite, got: " + value);
    }
  }
}
