package org.etcdbench.core.scenario;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Pattern;
import org.etcdbench.core.util.GoDuration;

/**
 * Durations as profiles and the command line write them: {@code 500ms}, {@code 2.5s}, {@code
 * 1m30s}.
 */
public final class Durations {
  /** The maximum duration of any setting, far below where nanoseconds overflow a long. */
  public static final Duration LONGEST = Duration.ofDays(365);

  private static final String PART = "(?:\\d{1,9}(?:\\.\\d{1,9})?|\\.\\d{1,9})\\s?";
  private static final Pattern FORM =
      Pattern.compile(
          "(?=[\\d.])(?:%1$sh\\s?)?(?:%1$sm\\s?)?(?:%1$ss\\s?)?(?:%1$sms)?".formatted(PART));

  private Durations() {}

  /**
   * Parses numbers with the units {@code h}, {@code m}, {@code s} and {@code ms}, largest unit
   * first.
   *
   * @throws IllegalArgumentException if the text is malformed, or finer than a millisecond
   */
  public static Duration parse(String text) {
    if (!FORM.matcher(text.strip()).matches()) {
      throw new IllegalArgumentException(
          "a duration must be a number and a unit (ms, s, m, h) like 500ms or 2s, got: '"
              + text
              + "'");
    }
    BigDecimal ms =
        GoDuration.exactNs(text.strip().replaceAll("\\s", "")).orElseThrow().movePointLeft(6);
    if (ms.stripTrailingZeros().scale() > 0) {
      throw new IllegalArgumentException(
          "a duration must be a whole number of milliseconds, got: '" + text + "'");
    }
    return Duration.ofMillis(ms.longValueExact());
  }

  /** Throws unless a setting's duration is above zero and at most {@link #LONGEST}. */
  public static void requirePositive(String name, Duration value) {
    require(name, value, "> 0", !value.isNegative() && !value.isZero());
  }

  /** Like {@link #requirePositive}, but accepts zero. */
  public static void requireNotNegative(String name, Duration value) {
    require(name, value, ">= 0", !value.isNegative());
  }

  private static void require(String name, Duration value, String least, boolean longEnough) {
    if (!longEnough || value.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException(
          name + " must be " + least + " and <= " + format(LONGEST) + ", got: " + format(value));
    }
  }

  /** Formats a duration in the largest exact unit, in a form that {@link #parse} accepts. */
  public static String format(Duration duration) {
    long ms = duration.toMillis();
    if (ms % 1000 != 0 || ms == 0) {
      return ms + "ms";
    }
    long seconds = ms / 1000;
    if (seconds % 3600 == 0) {
      return seconds / 3600 + "h";
    }
    return seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s";
  }
}
