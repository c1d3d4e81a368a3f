package org.etcdbench.core.observe.log;

import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.util.GoDuration;
import org.jspecify.annotations.Nullable;

/**
 * One etcd log entry. Text entries are normalized to the message and fields of the JSON format.
 *
 * @param stamp null if the line has no timestamp
 * @param cut whether the line is truncated
 * @param foreign whether another program logged it about etcd; see {@code ForeignLines}
 */
public record LogEntry(
    @Nullable Stamp stamp, Map<String, String> fields, boolean cut, boolean foreign) {
  private static final int MAX_DIGITS = 12;

  /** An entry of the etcd server. */
  public static LogEntry own(@Nullable Stamp stamp, Map<String, String> fields, boolean cut) {
    return new LogEntry(stamp, fields, cut, false);
  }

  /** An entry in zap's JSON; empty for any other object. */
  public static Optional<LogEntry> of(JsonFields json) {
    Map<String, String> fields = json.fields();
    if (!fields.containsKey("msg")) {
      return Optional.empty();
    }
    String time = fields.getOrDefault("ts", "");
    Stamp stamp = Stamp.at(time, 0).or(() -> Stamp.ofEpoch(time, 1)).orElse(null);
    return Optional.of(own(stamp, fields, !json.complete()));
  }

  public String message() {
    return text("msg");
  }

  /** The error, or the panic that etcd caught before it panicked again; empty without either. */
  public String error() {
    String error = text("error");
    return error.isEmpty() ? text("panic") : error;
  }

  public LogLevel level() {
    return LogLevel.named(text("level"));
  }

  public LogEntry at(Stamp other) {
    return new LogEntry(other, fields, cut, foreign);
  }

  /** The field; empty if there is none. */
  public String text(String field) {
    return fields.getOrDefault(field, "");
  }

  /** The first of these fields that is a duration, in nanoseconds. */
  public @Nullable Long durationNs(String... names) {
    for (String name : names) {
      String text = fields.get(name);
      // zap's default encoder writes seconds without a unit
      Optional<Long> ns =
          text == null
              ? Optional.empty()
              : GoDuration.parseNs(text).or(() -> GoDuration.parseNs(text + "s"));
      if (ns.isPresent() && ns.get() >= 0) {
        return ns.get();
      }
    }
    return null;
  }

  /** The number that follows the label in a field; with an empty label, the field as a number. */
  public @Nullable Long number(String field, String label) {
    String text = text(field);
    int found = text.indexOf(label);
    return found < 0 ? null : numberAt(text, found + label.length());
  }

  /** Parses the digits at this index; null if there are none or implausibly many. */
  public static @Nullable Long numberAt(String text, int from) {
    int end = from;
    while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
      end++;
    }
    return end == from || end - from > MAX_DIGITS
        ? null
        : Long.valueOf(Long.parseLong(text, from, end, 10));
  }
}
