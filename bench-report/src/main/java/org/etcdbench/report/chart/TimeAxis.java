package org.etcdbench.report.chart;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The ticks and labels of a time axis, as elapsed time or as the time of day in UTC.
 *
 * @param origin the time at 0 s; null for elapsed time
 */
record TimeAxis(@Nullable Instant origin) {
  private static final long DAY_MIN = 1440;
  private static final long[] STEPS_MIN = {
    1,
    2,
    5,
    10,
    15,
    30,
    60,
    120,
    180,
    360,
    720,
    DAY_MIN,
    2 * DAY_MIN,
    7 * DAY_MIN,
    14 * DAY_MIN,
    28 * DAY_MIN,
    91 * DAY_MIN
  };

  List<Double> ticks(double fromSec, double toSec, int maxTicks) {
    if (origin == null) {
      return TimeTicks.between(fromSec, toSec, maxTicks);
    }
    long stepSec =
        60
            * LongStream.of(STEPS_MIN)
                .filter(min -> (toSec - fromSec) / (60 * min) <= maxTicks)
                .findFirst()
                .orElse(365 * DAY_MIN);
    long zero = origin.getEpochSecond();
    long first = (long) Math.ceil((zero + fromSec) / stepSec) * stepSec - zero;
    return LongStream.iterate(first, sec -> sec <= toSec, sec -> sec + stepSec)
        .asDoubleStream()
        .boxed()
        .toList();
  }

  /** A tick at midnight shows the day. */
  DoubleFunction<String> labels(List<Double> ticks) {
    Instant zero = origin;
    return zero == null
        ? TimeTicks.labels(ticks)
        : sec ->
            format(
                zero,
                sec,
                (zero.getEpochSecond() + Math.round(sec)) % (60 * DAY_MIN) == 0
                    ? "MM-dd"
                    : "HH:mm");
  }

  /** Names any moment, with this function if the axis shows elapsed time. */
  DoubleFunction<String> moments(DoubleFunction<String> elapsed) {
    Instant zero = origin;
    return zero == null ? elapsed : sec -> format(zero, sec, "MM-dd HH:mm");
  }

  String title() {
    return origin == null ? "time" : "time (UTC)";
  }

  private static String format(Instant zero, double sec, String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ROOT)
        .format(zero.plusSeconds(Math.round(sec)).atOffset(ZoneOffset.UTC));
  }
}
