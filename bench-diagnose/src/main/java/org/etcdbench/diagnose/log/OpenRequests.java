package org.etcdbench.diagnose.log;

import com.google.common.collect.Streams;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLine;
import org.etcdbench.core.util.GoDuration;
import org.etcdbench.diagnose.log.result.LoggedRequest;

/** A member's recent slow requests. It merges the up to three lines that etcd logs for each. */
final class OpenRequests {
  /** Lines of one request are written within this time, also on a starved member. */
  private static final long SLACK_NS = 50_000_000;

  /** How many requests for the same key are compared with a line. */
  private static final int MAX_CANDIDATES = 256;

  /** The default of {@code --warning-unary-request-duration}; debug logs have all requests. */
  static final long SLOW_STATS_NS = 300_000_000;

  private static final String RANGE_BEGIN = "{range_begin:";
  private static final String DURATION = "(duration: ";

  private final Deque<OpenRequest> open = new ArrayDeque<>();
  private final Map<String, Deque<OpenRequest>> byKey = new HashMap<>();

  /** Takes an "apply request took too long" line, and returns its request. */
  OpenRequest applied(LogEntry entry, long atNs) {
    LoggedRequest logged = RequestText.of(entry);
    Long tookNs = LogLine.tookNs(entry);
    OpenRequest request =
        find(
                logged.key(),
                atNs,
                one ->
                    !one.hasApply()
                        && one.request().type() == logged.type()
                        && atNs >= one.fromNs()
                        && atNs <= one.toNs() + SLACK_NS)
            .orElseGet(() -> add(logged, entry, atNs));
    request.applied(entry, tookNs);
    return request;
  }

  /** Takes a "request stats" line, and returns its request if that was slow. */
  Optional<OpenRequest> stats(LogEntry entry, long atNs) {
    LoggedRequest logged = RequestText.of(entry);
    Long tookNs = LogLine.tookNs(entry);
    long fromNs = atNs - Objects.requireNonNullElse(tookNs, 0L);
    boolean slow = !entry.text("level").equals("debug") || atNs - fromNs > SLOW_STATS_NS;
    Optional<OpenRequest> request =
        find(
                logged.key(),
                fromNs,
                one ->
                    !one.hasStats()
                        && one.request().type() == logged.type()
                        && one.toNs() >= fromNs - SLACK_NS
                        && one.toNs() <= atNs + SLACK_NS)
            .or(() -> slow ? Optional.of(add(logged, entry, atNs)) : Optional.empty());
    request.ifPresent(one -> one.stats(entry, tookNs, atNs));
    return request;
  }

  /** Takes the trace of a request, which follows its "apply request took too long" line. */
  void traced(LogEntry entry, long atNs) {
    String detail = entry.text("detail");
    int end = detail.indexOf("; range_end:");
    Long tookNs = entry.durationNs("duration");
    if (tookNs == null) {
      return;
    }
    if (detail.startsWith("{key:") || detail.startsWith("{read_only:false")) {
      tracedWrite(entry.text("steps"), tookNs, atNs);
    }
    if (!detail.startsWith(RANGE_BEGIN) || end < RANGE_BEGIN.length()) {
      return;
    }
    long fromNs = atNs - tookNs;
    find(
            detail.substring(RANGE_BEGIN.length(), end),
            fromNs,
            one -> !one.hasTrace() && Math.abs(one.fromNs() - fromNs) <= SLACK_NS)
        .ifPresent(
            one ->
                one.traced(
                    where(entry.text("steps"), tookNs),
                    entry.number("detail", "response_revision:")));
  }

  /**
   * A write's first step lasts until its member begins to apply it, and is logged if it took 5 ms.
   * The trace of a transaction has no key, but a member applies one write at a time.
   */
  private void tracedWrite(String steps, long tookNs, long atNs) {
    if (steps.isEmpty() || 2 * stepNs(steps, "process raft request") >= tookNs) {
      return;
    }
    Streams.stream(open.descendingIterator())
        .limit(MAX_CANDIDATES)
        .filter(
            one -> Math.abs(atNs - one.toNs()) <= SLACK_NS && one.awaitsTraceOfWrite(tookNs / 2))
        .findFirst()
        .ifPresent(one -> one.traced(OpenRequest.Trace.APPLY, null));
  }

  /**
   * The names of the steps are those of etcd's {@code v3_server.go} and {@code kvstore_txn.go}, in
   * 3.4 to 3.7.
   */
  private static OpenRequest.Trace where(String steps, long tookNs) {
    if (2 * stepNs(steps, "agreement among raft nodes") > tookNs) {
      return OpenRequest.Trace.WAITING;
    }
    return 2 * stepNs(steps, "in-memory index tree") > tookNs
        ? OpenRequest.Trace.INDEX
        : OpenRequest.Trace.ELSEWHERE;
  }

  private static long stepNs(String steps, String name) {
    int step = steps.indexOf(name);
    int from = step < 0 ? -1 : steps.indexOf(DURATION, step);
    int to = from < 0 ? -1 : steps.indexOf(')', from);
    return to < 0
        ? 0
        : GoDuration.parseNs(steps.substring(from + DURATION.length(), to)).orElse(0L);
  }

  /** Among concurrent requests for one key, the one that began nearest to this time. */
  private Optional<OpenRequest> find(String key, long fromNs, Predicate<OpenRequest> fits) {
    Deque<OpenRequest> same = byKey.get(key);
    if (same == null) {
      return Optional.empty();
    }
    OpenRequest best = null;
    Iterator<OpenRequest> newestFirst = same.descendingIterator();
    for (int i = 0; i < MAX_CANDIDATES && newestFirst.hasNext(); i++) {
      OpenRequest one = newestFirst.next();
      if (fits.test(one)
          && (best == null || Math.abs(one.fromNs() - fromNs) < Math.abs(best.fromNs() - fromNs))) {
        best = one;
      }
    }
    return Optional.ofNullable(best);
  }

  private OpenRequest add(LoggedRequest logged, LogEntry entry, long atNs) {
    OpenRequest request = new OpenRequest(logged, atNs, entry.stamp() != null);
    open.add(request);
    byKey.computeIfAbsent(logged.key(), key -> new ArrayDeque<>(2)).add(request);
    return request;
  }

  int size() {
    return open.size();
  }

  /** Removes the request that was logged first, if it is due. */
  Optional<OpenRequest> poll(Predicate<OpenRequest> due) {
    if (open.isEmpty() || !due.test(open.getFirst())) {
      return Optional.empty();
    }
    OpenRequest first = open.removeFirst();
    Deque<OpenRequest> same = Objects.requireNonNull(byKey.get(first.request().key()));
    same.removeFirst();
    if (same.isEmpty()) {
      byKey.remove(first.request().key());
    }
    return Optional.of(first);
  }
}
