package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.LogTimeline;
import org.etcdbench.diagnose.log.result.SlowRequest;
import org.jspecify.annotations.Nullable;

/** Sorts events into intervals, which it lengthens as the logs cover more time. */
final class TimelineTally {
  private static final int MAX_INTERVALS = 240;
  private static final long NS_PER_S = 1_000_000_000;

  /** Interval lengths, each a multiple of the last so that buckets merge. Longer ones double. */
  private static final List<Long> STEPS_SEC =
      List.of(1L, 5L, 10L, 30L, 60L, 300L, 600L, 1800L, 3600L, 10_800L, 21_600L, 86_400L);

  private NavigableMap<Long, Bucket> buckets = new TreeMap<>();
  private long stepSec = 1;
  private long firstNs = Long.MAX_VALUE;
  private long lastNs = Long.MIN_VALUE;

  private static final class Bucket {
    private final Map<LogCount, Long> counts = new EnumMap<>(LogCount.class);
    private long expensiveNs;
    private long otherNs;
    private long syncNs;
    private long bytes;

    Bucket plus(Bucket other) {
      other.counts.forEach((kind, count) -> counts.merge(kind, count, Long::sum));
      expensiveNs = Math.max(expensiveNs, other.expensiveNs);
      otherNs = Math.max(otherNs, other.otherNs);
      syncNs = Math.max(syncNs, other.syncNs);
      bytes += other.bytes;
      return this;
    }

    LogTimeline.Interval interval(long fromSec) {
      return new LogTimeline.Interval(
          Instant.ofEpochSecond(fromSec),
          counts,
          Duration.ofNanos(expensiveNs),
          Duration.ofNanos(otherNs),
          Duration.ofNanos(syncNs),
          bytes);
    }
  }

  /** Extends the timeline to include this time, merging buckets if needed. */
  void cover(long atNs) {
    firstNs = Math.min(firstNs, atNs);
    lastNs = Math.max(lastNs, atNs);
    while ((lastNs - firstNs) / NS_PER_S / stepSec >= MAX_INTERVALS) {
      stepSec = STEPS_SEC.stream().filter(step -> step > stepSec).findFirst().orElse(2 * stepSec);
      NavigableMap<Long, Bucket> merged = new TreeMap<>();
      buckets.forEach((fromSec, bucket) -> merged.merge(start(fromSec), bucket, Bucket::plus));
      buckets = merged;
    }
  }

  private long start(long sec) {
    return sec - Math.floorMod(sec, stepSec);
  }

  private Bucket at(long atNs) {
    cover(atNs);
    return buckets.computeIfAbsent(start(atNs / NS_PER_S), fromSec -> new Bucket());
  }

  void count(LogCount kind, long atNs, long tookNs) {
    Bucket bucket = at(atNs);
    bucket.counts.merge(kind, 1L, Long::sum);
    if (kind == LogCount.SLOW_SYNCS) {
      bucket.syncNs = Math.max(bucket.syncNs, tookNs);
    }
  }

  void request(SlowRequest request, long atNs) {
    Bucket bucket = at(atNs);
    long tookNs = request.tookOrZero().toNanos();
    if (request.cost() == SlowRequest.Cost.EXPENSIVE) {
      bucket.expensiveNs = Math.max(bucket.expensiveNs, tookNs);
    } else {
      bucket.otherNs = Math.max(bucket.otherNs, tookNs);
    }
    bucket.bytes += Objects.requireNonNullElse(request.bytes(), 0L);
  }

  /** Null if no line had a time. */
  @Nullable LogTimeline timeline() {
    return firstNs > lastNs
        ? null
        : new LogTimeline(
            Instant.EPOCH.plusNanos(firstNs),
            Instant.EPOCH.plusNanos(lastNs),
            Duration.ofSeconds(stepSec),
            buckets.entrySet().stream().map(one -> one.getValue().interval(one.getKey())).toList());
  }
}
