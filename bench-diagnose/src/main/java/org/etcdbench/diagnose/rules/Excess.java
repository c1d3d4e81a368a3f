package org.etcdbench.diagnose.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoublePredicate;
import java.util.stream.DoubleStream;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.util.Units;

/**
 * The time during which a series was beyond a limit.
 *
 * @param main the period to report
 * @param periods how often the limit was exceeded
 * @param total the length of all periods
 * @param lasting whether it is more than a passing disturbance
 */
record Excess(Period main, int periods, Duration total, boolean lasting) {
  /** etcd's alerts hold for 10 minutes on rates of 5 minutes, so a fault this long raises them. */
  private static final Duration SUSTAINED = Duration.ofMinutes(5);

  /** One moment can lie in the windows of two points, however long the step is. */
  private static final int MIN_POINTS = 3;

  private static final int MIN_REPEATS = 3;
  private static final double MIN_REPEATED_SHARE = 0.05;

  /**
   * Consecutive points beyond the limit.
   *
   * @param typical the median of their values
   */
  record Period(int from, int to, double typical, double worst, Duration length, boolean lasting) {}

  /** The meaning of the values of a series. */
  enum Scale {
    /** A rate or percentile over a window, which makes a period look longer by that much. */
    RATE,
    /** The share of a step for which something was true. */
    TIME_SHARE
  }

  /** Empty if the series is never beyond the limit. Higher values must be worse. */
  static Optional<Excess> of(
      History history, double[] values, Scale scale, DoublePredicate beyond) {
    List<Period> periods = new ArrayList<>();
    int lastPoint = history.lastPoint();
    int from = 0;
    for (int point = 0; point <= values.length; point++) {
      if (point == values.length
          || !Double.isFinite(values[point])
          || !beyond.test(values[point])) {
        if (point > from) {
          periods.add(
              period(history, from, Arrays.copyOfRange(values, from, point), scale, lastPoint));
        }
        from = point + 1;
      }
    }
    if (periods.isEmpty()) {
      return Optional.empty();
    }
    Period main =
        Collections.max(
            periods,
            Comparator.comparing(Period::lasting)
                .thenComparingDouble(Period::typical)
                .thenComparing(Period::length)
                .thenComparingInt(Period::from));
    long points = periods.stream().mapToLong(one -> one.to() - one.from() + 1L).sum();
    // a share of failures has no value while nothing fails, so the cluster's data counts too
    long known =
        Math.max(
            DoubleStream.of(values).filter(Double::isFinite).count(),
            DoubleStream.of(history.total(Signal.HAS_LEADER)).filter(Double::isFinite).count());
    boolean repeated = periods.size() >= MIN_REPEATS && points >= MIN_REPEATED_SHARE * known;
    Duration total = periods.stream().map(Period::length).reduce(Duration.ZERO, Duration::plus);
    return Optional.of(new Excess(main, periods.size(), total, main.lasting() || repeated));
  }

  private static Period period(
      History history, int from, double[] values, Scale scale, int lastPoint) {
    Arrays.sort(values);
    double steps = scale == Scale.RATE ? values.length : DoubleStream.of(values).sum();
    Duration length = Duration.ofSeconds(Math.round(steps * history.step().toSeconds()));
    boolean sustained =
        scale == Scale.RATE
            ? values.length >= MIN_POINTS
                && length.minus(history.windows().rate()).compareTo(SUSTAINED) >= 0
            : length.compareTo(SUSTAINED) >= 0;
    int to = from + values.length - 1;
    return new Period(
        from,
        to,
        Median.upper(values),
        values[values.length - 1],
        length,
        sustained || to >= lastPoint);
  }

  /** Completes a sentence. */
  String when(History history) {
    return history.between(main.from() - 1, main.to())
        + (periods == 1
            ? ""
            : " (one of %s periods, %s in total)".formatted(periods, Units.period(total)));
  }

  Evidence dated(History history, Evidence evidence) {
    return evidence.during(history.at(Math.max(0, main.from() - 1)), history.at(main.to()));
  }
}
