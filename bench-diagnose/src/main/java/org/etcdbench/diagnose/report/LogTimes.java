package org.etcdbench.diagnose.report;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.etcdbench.core.util.Units;

/** Formats the times of a log. */
final class LogTimes {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private LogTimes() {}

  /** A time in UTC, without the zone. */
  static String time(Instant at) {
    return TIME.format(at);
  }

  /** A duration in milliseconds, seconds or minutes. */
  static String time(Duration time) {
    return time.toMinutes() >= 10
        ? Units.number(time.toMinutes()) + " min"
        : Units.time(time.toNanos() / Units.NS_PER_MS);
  }

  /** Two times in UTC, without what the second shares with the first. */
  static String period(Instant from, Instant to) {
    String first = time(from);
    String last = time(to);
    int day = first.indexOf(' ') + 1;
    return first.equals(last)
        ? first
        : first + " to " + (last.regionMatches(0, first, 0, day) ? last.substring(day) : last);
  }
}
