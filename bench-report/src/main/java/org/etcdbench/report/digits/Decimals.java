package org.etcdbench.report.digits;

import java.util.stream.DoubleStream;
import org.etcdbench.core.internal.Units;

/** Plain decimal numbers, the same in every locale. What is not finite is an empty text. */
public final class Decimals {
  /** Nanoseconds of a microsecond. */
  public static final double NS_PER_US = 1e3;

  /** Nanoseconds of a millisecond. */
  public static final double NS_PER_MS = 1e6;

  private Decimals() {}

  /** With a fixed number of decimals. */
  public static String format(double value, int digits) {
    return Units.fixed(value, digits);
  }

  /** With a fixed number of decimals and a percent sign. */
  public static String percent(double value, int digits) {
    return Units.percent(value, digits);
  }

  /** A percentage with a sign, unless it rounds to zero. */
  public static String signedPercent(double value, int digits) {
    return Units.signedPercent(value, digits);
  }

  /** A count with its noun: {@code 1 run}, {@code 3 runs}. */
  public static String count(long number, String noun) {
    return Units.count(number, noun);
  }

  /** The digits for a column of milliseconds: its least value decides, so that none loses any. */
  public static int forMs(double... column) {
    double least = least(column);
    if (least > 0 && least < 0.01) {
      return 6;
    }
    if (least < 10) {
      return 3;
    }
    return least < 100 ? 2 : 1;
  }

  /** The digits for a column of requests per second: likewise. */
  public static int forRate(double... column) {
    return least(column) < 10_000 ? 1 : 0;
  }

  private static double least(double... column) {
    return DoubleStream.of(column).filter(Double::isFinite).min().orElse(0);
  }
}
