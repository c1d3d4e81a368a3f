package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * Finds the slow traces that have no warning beside them. etcd logs none for a write that waited
 * for raft before 3.5, and an excerpt or a raised threshold may lack any. Beside a warning, a trace
 * is not counted again, because that of a transaction has no key by which to match it.
 */
final class LoneTraces {
  private static final long BESIDE_NS = Duration.ofSeconds(1).toNanos();
  private static final int MAX_WAITING = 1000;
  private static final Pattern RANGE = Pattern.compile("\\{range_begin:(.*?); range_end:([^;]*)");
  private static final Pattern KEY = Pattern.compile("\\{key:([^;]*)");

  /** A trace, and the time at which it ended. */
  record Trace(LogEntry entry, long atNs) {
    /** Whether it is of the leader's confirmation that linearizable reads wait for. */
    boolean isReadIndex() {
      return entry.text("detail").startsWith("{readStateIndex:");
    }

    /** The warning that etcd would log for its request; empty if it is of no request. */
    Optional<LogEntry> asWarning() {
      Long keys = entry.number("detail", "response_count:");
      return request()
          .map(
              request ->
                  LogEntry.own(
                      entry.stamp(),
                      Map.of(
                          "took",
                          entry.text("duration"),
                          "request",
                          request,
                          "response",
                          keys == null ? "" : "range_response_count:" + keys),
                      entry.cut()));
    }

    private Optional<String> request() {
      String detail = entry.text("detail").replaceAll("[\"\\\\]", "?");
      Matcher range = RANGE.matcher(detail);
      if (range.lookingAt()) {
        Long limit = entry.number("detail", "; limit:");
        return Optional.of(
            "range:<key:\""
                + range.group(1)
                + "\""
                + (range.group(2).isEmpty() ? "" : " range_end:")
                + ((limit == null || limit == 0) ? "" : " limit:" + limit));
      }
      Matcher key = KEY.matcher(detail);
      if (key.lookingAt()) {
        String call = detail.contains("; range_end:") ? "delete_range" : "put";
        return Optional.of(call + ":<key:\"" + key.group(1) + "\"");
      }
      return detail.startsWith("{read_only:") ? Optional.of("txn:<") : Optional.empty();
    }
  }

  private final Consumer<Trace> receiver;
  private final Deque<Trace> waiting = new ArrayDeque<>();
  private @Nullable Long warningNs;

  LoneTraces(Consumer<Trace> receiver) {
    this.receiver = receiver;
  }

  /** Takes a trace. A small request counts from the time at which etcd 3.5 would warn of it. */
  void take(LogEntry entry, long atNs) {
    if (entry.stamp() == null || (warningNs != null && Math.abs(atNs - warningNs) <= BESIDE_NS)) {
      return;
    }
    long tookNs = Objects.requireNonNullElse(entry.durationNs("duration"), 0L);
    long keys = Objects.requireNonNullElse(entry.number("detail", "response_count:"), 0L);
    if (tookNs > OpenRequests.SLOW_STATS_NS || keys >= OpenRequest.MANY_KEYS) {
      waiting.add(new Trace(entry, atNs));
    }
  }

  /** Takes the warning about a slow request. */
  void warned(long atNs) {
    warningNs = atNs;
    waiting.clear();
  }

  /** Passes on the traces that no warning at this time would be beside. */
  void advance(long nowNs) {
    while (!waiting.isEmpty()
        && (waiting.size() > MAX_WAITING
            || Math.abs(nowNs - waiting.getFirst().atNs()) > BESIDE_NS)) {
      receiver.accept(waiting.removeFirst());
    }
  }

  void end() {
    waiting.forEach(receiver);
    waiting.clear();
  }
}
