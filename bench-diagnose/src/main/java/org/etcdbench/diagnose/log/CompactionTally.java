package org.etcdbench.diagnose.log;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.etcdbench.core.util.Median;
import org.etcdbench.diagnose.log.result.LogCause;

/**
 * Compares the time that the members took for the same compactions. Each deletes the same revisions
 * and syncs after each batch, so a difference is mostly that of their disks.
 */
final class CompactionTally {
  /** The latest three days, at the API server's default interval. */
  private static final int MAX_REVISIONS = 1000;

  /** Equal members differ by 20%. With 27 ms more for each sync, they take 8 times as long. */
  private static final double MIN_RATIO = 4;

  private static final Duration MIN_DIFFERENCE = Duration.ofMillis(100);

  /** Each member's time in ns, by revision. */
  private final NavigableMap<Long, Map<String, Long>> times = new TreeMap<>();

  private record Pair(long ownNs, long fastestNs) {}

  void add(String member, long revision, long tookNs) {
    times.computeIfAbsent(revision, first -> new HashMap<>()).merge(member, tookNs, Math::max);
    if (times.size() > MAX_REVISIONS) {
      times.pollFirstEntry();
    }
  }

  /** The number of different compactions, up to a limit. */
  int count() {
    return times.size();
  }

  /** The members that usually took much longer than the fastest one, by name. */
  List<LogCause.SlowCompactions> slowMembers() {
    ListMultimap<String, Pair> pairs = MultimapBuilder.treeKeys().arrayListValues().build();
    for (Map<String, Long> same : times.values()) {
      if (same.size() > 1) {
        long fastestNs = Collections.min(same.values());
        same.forEach((member, ns) -> pairs.put(member, new Pair(ns, fastestNs)));
      }
    }
    List<LogCause.SlowCompactions> slow = new ArrayList<>();
    for (String member : pairs.keySet()) {
      Duration own = usual(pairs.get(member), Pair::ownNs);
      Duration fastest = usual(pairs.get(member), Pair::fastestNs);
      if (own.toNanos() >= MIN_RATIO * fastest.toNanos()
          && own.minus(fastest).compareTo(MIN_DIFFERENCE) >= 0) {
        slow.add(new LogCause.SlowCompactions(member, own, fastest));
      }
    }
    return slow;
  }

  /** The lower median, because other load can only lengthen a compaction. */
  private static Duration usual(List<Pair> pairs, ToLongFunction<Pair> timeNs) {
    return Duration.ofNanos(Median.lower(pairs.stream().mapToLong(timeNs).toArray()));
  }
}
