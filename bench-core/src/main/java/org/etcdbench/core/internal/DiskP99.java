package org.etcdbench.core.internal;

import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes a disk's p99 into a preflight check and reads it back, because a check holds only text.
 */
public final class DiskP99 {
  private static final Pattern FIGURE = Pattern.compile("p99 (?:about|above) ([\\d.]+) (ms|µs)");

  private DiskP99() {}

  /** Describes an estimate with the bounds of its bucket. */
  public static String about(double seconds, double atLeast, double atMost) {
    return "p99 about "
        + text(seconds)
        + " (between "
        + text(atLeast)
        + " and "
        + text(atMost)
        + ")";
  }

  /** Describes a p99 beyond the last bucket. */
  public static String above(double seconds) {
    return "p99 above " + text(seconds);
  }

  /** The p99 with which a check's finding begins; empty if it has none. */
  public static OptionalDouble ms(String found) {
    Matcher figure = FIGURE.matcher(found);
    if (!figure.lookingAt()) {
      return OptionalDouble.empty();
    }
    double nsPerUnit = figure.group(2).equals("ms") ? Units.NS_PER_MS : Units.NS_PER_US;
    return OptionalDouble.of(Double.parseDouble(figure.group(1)) * nsPerUnit / Units.NS_PER_MS);
  }

  private static String text(double seconds) {
    return Units.shortTime(Math.round(seconds * Units.NS_PER_S));
  }
}
