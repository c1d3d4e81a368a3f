package org.etcdbench.diagnose.evidence;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the output of {@code date}, which people put between the commands of a transcript. */
final class DateLines {
  private static final int MIN_CHARS = "2026-02-24 08:10:41".length();
  private static final int MAX_CHARS = 40;

  private static final Pattern ISO =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d:\\d\\d)(?:[.,]\\d{1,9})? ?(Z|UTC|[-+][\\d:]{2,5})?");

  private static final Pattern WEEKDAY =
      Pattern.compile("(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) .* \\d{4}");

  /** The default formats in the C and the American locale. */
  private static final DateTimeFormatter DEFAULT =
      DateTimeFormatter.ofPattern("EEE MMM d [hh:mm:ss a][HH:mm:ss] zzz uuuu", Locale.US);

  private DateLines() {}

  /** The time, if the line has nothing else. A time without a zone is UTC. */
  static Optional<Instant> parse(String line) {
    if (line.length() < MIN_CHARS
        || line.length() > MAX_CHARS
        || !(Character.isDigit(line.charAt(0)) || line.charAt(3) == ' ')) {
      return Optional.empty();
    }
    try {
      Matcher iso = ISO.matcher(line);
      if (iso.matches()) {
        String zone = Objects.requireNonNullElse(iso.group(3), "Z").replace("UTC", "Z");
        return Optional.of(
            LocalDateTime.parse(iso.group(1) + "T" + iso.group(2)).toInstant(ZoneOffset.of(zone)));
      }
      return WEEKDAY.matcher(line).matches()
          ? Optional.of(ZonedDateTime.parse(line.replace("  ", " "), DEFAULT).toInstant())
          : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
