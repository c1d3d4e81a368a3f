package org.etcdbench.core.observe.log;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A log timestamp. Parsed without DateTimeFormatter, because every line has one or two, in several
 * layouts.
 *
 * @param zoned false if the text had no zone and was read as UTC
 * @param end the index just past the timestamp
 * @param hasYear false if the year is a guess
 */
public record Stamp(Instant at, boolean zoned, int end, boolean hasYear) {
  private static final String FORM = "dddd-dd-ddTdd:dd:dd";
  private static final int NANO_DIGITS = 9;

  /** Years outside this range are corrupt, and could overflow a long of nanoseconds. */
  private static final int FIRST_YEAR = 1970;

  private static final int LAST_YEAR = 2200;

  private Stamp(Instant at, boolean zoned, int end) {
    this(at, zoned, end, true);
  }

  /**
   * Whether this time is known to be earlier. A time without a fraction stands for its whole
   * second, and one without a zone cannot be compared with one that has a zone.
   */
  public boolean precedes(Stamp other) {
    return zoned == other.zoned
        && (at.getNano() == 0
            ? at.getEpochSecond() < other.at.getEpochSecond()
            : at.isBefore(other.at));
  }

  public Stamp withGuessedYear() {
    return new Stamp(at, zoned, end, false);
  }

  /** The same day and time, in the year that is nearest to another moment. */
  public Stamp inYearOf(Instant neighbor) {
    OffsetDateTime time = at.atOffset(ZoneOffset.UTC);
    int year = neighbor.atOffset(ZoneOffset.UTC).getYear();
    Instant nearest =
        Collections.min(
            Stream.of(year - 1, year, year + 1).map(one -> time.withYear(one).toInstant()).toList(),
            Comparator.comparing(one -> Duration.between(one, neighbor).abs()));
    return new Stamp(nearest, zoned, end, false);
  }

  /** Reads {@code 2025-02-04T10:12:04.712Z}, also with an offset, a space or slashes. */
  public static Optional<Stamp> at(String text, int from) {
    if (!hasForm(text, from)) {
      return Optional.empty();
    }
    int year = number(text, from, 4);
    int end = from + FORM.length();
    int nanos = 0;
    if (end < text.length() && (text.charAt(end) == '.' || text.charAt(end) == ',')) {
      int first = ++end;
      end = afterDigits(text, first);
      for (int i = first; i < first + NANO_DIGITS; i++) {
        nanos = nanos * 10 + (i < end ? text.charAt(i) - '0' : 0);
      }
    }
    try {
      LocalDateTime local =
          LocalDateTime.of(
              year,
              number(text, from + 5, 2),
              number(text, from + 8, 2),
              number(text, from + 11, 2),
              number(text, from + 14, 2),
              number(text, from + 17, 2),
              nanos);
      return year < FIRST_YEAR || year > LAST_YEAR
          ? Optional.empty()
          : Optional.of(zoned(local, text, end));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Parses an epoch timestamp with {@code perSecond} units per second. */
  public static Optional<Stamp> ofEpoch(String text, int perSecond) {
    if (!text.matches("\\d{9,16}(\\.\\d{1,9})?")) {
      return Optional.empty();
    }
    double seconds = Double.parseDouble(text) / perSecond;
    return seconds > (LAST_YEAR - FIRST_YEAR) * 365.0 * 86_400
        ? Optional.empty()
        : Optional.of(
            new Stamp(
                Instant.EPOCH.plus(Math.round(seconds * 1e6), ChronoUnit.MICROS),
                true,
                text.length()));
  }

  private static Stamp zoned(LocalDateTime local, String text, int end) {
    if (text.startsWith("Z", end)) {
      return new Stamp(local.toInstant(ZoneOffset.UTC), true, end + 1);
    }
    if (text.startsWith("+", end) || text.startsWith("-", end)) {
      int hours = afterDigits(text, end + 1);
      int after = text.startsWith(":", hours) ? afterDigits(text, hours + 1) : hours;
      return new Stamp(local.toInstant(ZoneOffset.of(text.substring(end, after))), true, after);
    }
    return new Stamp(local.toInstant(ZoneOffset.UTC), false, end);
  }

  private static boolean hasForm(String text, int from) {
    boolean fits = text.length() - from >= FORM.length();
    for (int i = 0; fits && i < FORM.length(); i++) {
      char c = text.charAt(from + i);
      fits =
          switch (FORM.charAt(i)) {
            case 'd' -> c >= '0' && c <= '9';
            case '-' -> c == '-' || c == '/';
            case 'T' -> c == 'T' || c == ' ';
            default -> c == ':';
          };
    }
    return fits;
  }

  private static int afterDigits(String text, int from) {
    int end = from;
    while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
      end++;
    }
    return end;
  }

  private static int number(String text, int from, int digits) {
    return Integer.parseInt(text, from, from + digits, 10);
  }
}
