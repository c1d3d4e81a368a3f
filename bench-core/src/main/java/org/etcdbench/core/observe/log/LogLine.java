package org.etcdbench.core.observe.log;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.core.result.LogEvents.Kind;
import org.etcdbench.core.result.LogEvents.Sample;
import org.jspecify.annotations.Nullable;

/**
 * A log line that reports slowness or background work.
 *
 * @param to the peer concerned, or null
 */
public record LogLine(Kind kind, Sample sample, @Nullable String to) {
  private static final int MAX_REQUEST_CHARS = 200;

  /** Matches a request's ID and user header, which reports omit. Its syntax varies by release. */
  private static final Pattern HEADER =
      Pattern.compile("^header:\\s*[<{]ID:\\s*\\d+[^<>{}]*[>}]\\s*");

  private record Event(LogMessage message, Kind kind) {}

  private static final List<Event> EVENTS =
      List.of(
          new Event(LogMessage.SLOW_APPLY, Kind.SLOW_APPLY),
          new Event(LogMessage.REQUEST_STATS, Kind.SLOW_REQUEST),
          new Event(LogMessage.SLOW_SYNC, Kind.SLOW_FDATASYNC),
          new Event(LogMessage.LATE_HEARTBEAT, Kind.LATE_HEARTBEAT),
          new Event(LogMessage.LEADER_LOST, Kind.LEADER_LOST),
          new Event(LogMessage.MESSAGE_DROPPED, Kind.OVERLOADED_NETWORK),
          new Event(LogMessage.SLOW_READ_INDEX, Kind.SLOW_READ_INDEX),
          new Event(LogMessage.COMPACTED, Kind.COMPACTION));

  /** Parses a managed member's log line; empty if it is not a known event. */
  static Optional<LogLine> parse(String line) {
    // Most lines are irrelevant, so filter before parsing.
    if (!line.startsWith("{") || kindOf(line).isEmpty()) {
      return Optional.empty();
    }
    return LogEntry.of(JsonFields.at(line, 0))
        .filter(entry -> !entry.cut())
        .flatMap(
            entry -> Optional.ofNullable(entry.stamp()).flatMap(stamp -> of(entry, stamp.at())));
  }

  /** Converts an entry; empty if it is not a known event. */
  public static Optional<LogLine> of(LogEntry entry, Instant at) {
    return kindOf(entry.message())
        .map(kind -> new LogLine(kind, sample(entry, at), entry.fields().get("to")));
  }

  /** The kind of event that a message reports. */
  public static Optional<Kind> kindOf(String message) {
    for (Event event : EVENTS) {
      if (event.message().occursIn(message)) {
        return Optional.of(event.kind());
      }
    }
    return Optional.empty();
  }

  private static Sample sample(LogEntry entry, Instant at) {
    return new Sample(
        at,
        entry.message(),
        tookNs(entry),
        entry.durationNs("expected-duration", "retry-timeout"),
        request(entry),
        responseCount(entry),
        responseBytes(entry));
  }

  /** How long the event of an entry took. */
  public static @Nullable Long tookNs(LogEntry entry) {
    Long exceededNs = entry.durationNs("exceeded-duration");
    if (exceededNs == null) {
      return entry.durationNs("took", "time spent", "timeout");
    }
    // a heartbeat is late after two intervals; text logs give only the interval
    Long expectedNs = entry.durationNs("expected-duration");
    Long intervalNs = entry.durationNs("heartbeat-interval");
    return exceededNs + (expectedNs != null ? expectedNs : intervalNs != null ? 2 * intervalNs : 0);
  }

  public static @Nullable Long responseCount(LogEntry entry) {
    Long count = entry.number("response count", "");
    return count != null ? count : entry.number("response", "response_count:");
  }

  public static @Nullable Long responseBytes(LogEntry entry) {
    Long bytes = entry.number("response size", "");
    return bytes != null ? bytes : entry.number("response", "size:");
  }

  /** The request text, prefixed with its type if that is logged separately. */
  private static @Nullable String request(LogEntry entry) {
    String request = entry.fields().getOrDefault("request", entry.fields().get("request content"));
    if (request == null) {
      return null;
    }
    String method = entry.text("response type");
    String kind = entry.text("prefix") + method.substring(method.lastIndexOf('/') + 1);
    String shown = LogQuotes.shareable(HEADER.matcher(request).replaceFirst("").strip());
    String text = (kind.strip() + " " + shown).strip();
    return text.length() <= MAX_REQUEST_CHARS ? text : text.substring(0, MAX_REQUEST_CHARS) + "…";
  }
}
