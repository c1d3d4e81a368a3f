package org.etcdbench.report.trend;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Says where a change began: in which commits, or else between which dates. */
final class WindowText {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("yyyy-MM-dd", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  private WindowText() {}

  static String sentence(ChangeWindow window) {
    return "It began "
        + window.commits().map(range -> "in the commits " + range).orElseGet(() -> dates(window))
        + (window.oneCommit() ? ", while the commit stayed the same." : ".");
  }

  private static String dates(ChangeWindow window) {
    String from = DAY.format(window.before().startedAt());
    String to = DAY.format(window.after().startedAt());
    return from.equals(to)
        ? "between %s and %s UTC on %s"
            .formatted(
                TIME.format(window.before().startedAt()),
                TIME.format(window.after().startedAt()),
                to)
        : "between " + from + " and " + to;
  }
}
