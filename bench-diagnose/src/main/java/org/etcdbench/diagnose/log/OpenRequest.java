package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.OptionalLong;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLine;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.diagnose.log.result.LoggedRequest;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.etcdbench.diagnose.log.result.SlowRequest.Cost;
import org.jspecify.annotations.Nullable;

/** A slow request whose other lines may still follow. */
final class OpenRequest {
  /** A member needs about 10 ms to read and encode this much, and holds it in memory twice. */
  private static final long LARGE_BYTES = 1 << 20;

  static final long MANY_KEYS = 1000;

  /** Walking the index without reading values takes as long for about ten times the keys. */
  private static final long MANY_INDEXED_KEYS = 10_000;

  /** Near etcd's default limit of 128 operations in a transaction. */
  private static final int MANY_WRITES = 100;

  /** Applying a revocation takes this long for tens of thousands of keys. */
  private static final long LARGE_REVOCATION_NS = 500_000_000;

  /**
   * On a slow disk, a put waits for one commit. A revocation waits for that, and then for its own,
   * because a deletion is committed at once (batch_tx.go).
   */
  private static final int REVOCATION_RATIO = 3;

  private final LoggedRequest request;
  private final boolean timed;
  private long toNs;
  private @Nullable Long tookNs;
  private @Nullable Long returnedKeys;
  private @Nullable Long keysInRange;
  private @Nullable Long responseBytes;
  private @Nullable String client;
  private @Nullable String error;
  private @Nullable Long applyNs;
  private @Nullable Long revision;
  private long smallWriteNs;
  private boolean applied;
  private boolean stats;
  private Trace trace = Trace.NONE;

  /** Where a trace says that a request spent most of its time. */
  enum Trace {
    NONE,
    WAITING,
    INDEX,
    /** The steps of a write after raft had committed it. */
    APPLY,
    ELSEWHERE
  }

  /** Creates a request that ended at {@code toNs}, a synthetic time unless {@code timed}. */
  OpenRequest(LoggedRequest request, long toNs, boolean timed) {
    this.request = request;
    this.toNs = toNs;
    this.timed = timed;
  }

  /** Merges the "apply request took too long" line. */
  void applied(LogEntry entry, @Nullable Long ns) {
    applied = true;
    tookNs = tookNs == null ? ns : tookNs;
    applyNs = ns;
    returnedKeys = LogLine.responseCount(entry);
    Long limit = entry.number("request", " limit:");
    // a page that is not full holds the whole range
    if (keysInRange == null
        && request.type() != LoggedRequest.Type.COUNT
        && limit != null
        && returnedKeys != null
        && returnedKeys < limit) {
      keysInRange = returnedKeys;
    }
    responseBytes = responseBytes == null ? LogLine.responseBytes(entry) : responseBytes;
    error =
        entry.text("error").isEmpty()
            ? null
            : LogQuotes.printable(LogQuotes.shareable(entry.text("error")));
  }

  /** Merges the "request stats" line, whose duration includes the wait for consensus. */
  void stats(LogEntry entry, @Nullable Long ns, long atNs) {
    stats = true;
    if (ns != null) {
      tookNs = ns;
      toNs = atNs;
    }
    client = LogTexts.client(entry.text("remote"));
    Long bytes = LogLine.responseBytes(entry);
    // a failed request has no response, which is logged as zeros
    if (bytes != null && bytes > 0) {
      responseBytes = bytes;
      keysInRange = LogLine.responseCount(entry);
    }
  }

  void traced(Trace where, @Nullable Long atRevision) {
    trace = where;
    revision = atRevision;
  }

  boolean isLogin() {
    return request.type() == LoggedRequest.Type.OTHER && request.key().equals("authenticate");
  }

  boolean isRevocation() {
    return request.type() == LoggedRequest.Type.OTHER && request.key().equals("lease revoke");
  }

  /** Whether it is a revocation that took long to apply, and far longer than small writes. */
  boolean isLargeRevocation() {
    return isRevocation()
        && orZero(applyNs) >= Math.max(LARGE_REVOCATION_NS, REVOCATION_RATIO * smallWriteNs);
  }

  /** Takes the time in which its member applied a small write at about the same time. */
  void compareWithSmallWrite(long ns) {
    smallWriteNs = Math.max(smallWriteNs, ns);
  }

  /** Whether it is a small write that was applied slowly enough to explain a slow revocation. */
  boolean isSlowSmallWrite() {
    return isWrite()
        && REVOCATION_RATIO * orZero(applyNs) > LARGE_REVOCATION_NS
        && cost() == Cost.WAITING;
  }

  private boolean isWrite() {
    return request.writes() > 0 || request.type() == LoggedRequest.Type.DELETE;
  }

  /**
   * The bytes of a count in its response. The logged response has only the revision, in 3 bytes
   * plus its digits in base 128, and the count, in 1 byte plus its digits, or none if it is 0.
   */
  private OptionalLong countBytes() {
    if (request.type() != LoggedRequest.Type.COUNT
        || keysInRange != null
        || responseBytes == null) {
      return OptionalLong.empty();
    }
    // a range with many keys needs a revision of two digits
    long known = Objects.requireNonNullElse(revision, 128L);
    int revisionDigits = (Long.SIZE - Long.numberOfLeadingZeros(known) + 6) / 7;
    return OptionalLong.of(responseBytes - 3 - revisionDigits);
  }

  boolean hasApply() {
    return applied;
  }

  boolean hasStats() {
    return stats;
  }

  boolean hasTrace() {
    return trace != Trace.NONE;
  }

  LoggedRequest request() {
    return request;
  }

  long fromNs() {
    return toNs - Objects.requireNonNullElse(tookNs, 0L);
  }

  long toNs() {
    return toNs;
  }

  /** Whether a small request spent most of its time in steps that need no other member. */
  boolean stalledInMember() {
    return (trace == Trace.INDEX || trace == Trace.APPLY) && cost() == Cost.WAITING;
  }

  /** Whether it is a write that took at least this long to apply, and whose trace is unknown. */
  boolean awaitsTraceOfWrite(long stepsNs) {
    return isWrite() && !hasTrace() && orZero(applyNs) >= stepsNs;
  }

  /**
   * Classifies the request's cost from its own log lines, and a revocation's also by comparison.
   */
  Cost cost() {
    long countBytes = countBytes().orElse(Long.MAX_VALUE);
    // 2 bytes hold a count below 128, and 3 one below 16,384
    if (trace == Trace.WAITING || countBytes <= 2) {
      return Cost.WAITING;
    }
    if (countBytes == 3) {
      return Cost.UNCLEAR;
    }
    if (isLargeRevocation()) {
      return Cost.EXPENSIVE;
    }
    long scannedKeys =
        request.type() == LoggedRequest.Type.DELETE_RANGE ? MANY_KEYS : MANY_INDEXED_KEYS;
    if (orZero(responseBytes) + request.valueBytes() >= LARGE_BYTES
        || orZero(keys())
            >= (request.type() == LoggedRequest.Type.COUNT ? MANY_INDEXED_KEYS : MANY_KEYS)
        || orZero(keysInRange) >= scannedKeys
        || request.writes() >= MANY_WRITES
        || (trace == Trace.INDEX && scansUnreturnedKeys() && keysInRange == null)) {
      return Cost.EXPENSIVE;
    }
    boolean unknown =
        switch (request.type()) {
          case LIST, KEYS, COUNT ->
              responseBytes == null || (scansUnreturnedKeys() && keysInRange == null);
          case DELETE_RANGE -> keysInRange == null;
          case OTHER -> !request.key().equals("lease grant");
          case GET, PUT, TXN, DELETE -> false;
        };
    return unknown ? Cost.UNCLEAR : Cost.WAITING;
  }

  /** Every range reports how many keys it matches, so a page walks the index of all later pages. */
  private boolean scansUnreturnedKeys() {
    return request.type() == LoggedRequest.Type.COUNT
        || (request.type().scans() && request.paged());
  }

  /** The keys returned or written. For a page, this is fewer than "request stats" reports. */
  private @Nullable Long keys() {
    return switch (request.type()) {
      case COUNT, DELETE_RANGE -> keysInRange;
      case GET, LIST, KEYS -> returnedKeys != null || request.paged() ? returnedKeys : keysInRange;
      case PUT, TXN -> Long.valueOf(request.writes());
      case DELETE, OTHER -> null;
    };
  }

  private static long orZero(@Nullable Long value) {
    return value == null ? 0 : value;
  }

  SlowRequest close(String member, Cost cost) {
    return new SlowRequest(
        member,
        request,
        LogTexts.prefix(request),
        cost,
        timed ? Instant.EPOCH.plusNanos(toNs) : null,
        tookNs == null ? null : Duration.ofNanos(tookNs),
        keys(),
        responseBytes == null && request.valueBytes() == 0
            ? null
            : Long.valueOf(orZero(responseBytes) + request.valueBytes()),
        client,
        error);
  }
}
