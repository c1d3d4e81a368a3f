package org.etcdbench.diagnose.log;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A bounded union of time intervals, in nanoseconds since the epoch. */
final class Periods {
  private static final int MAX_PERIODS = 1000;

  /** Maps each start to its end. Intervals do not overlap. */
  private final NavigableMap<Long, Long> ends = new TreeMap<>();

  private long totalNs;
  private long dropped;

  void add(long fromNs, long toNs) {
    // under load, most intervals only extend the newest one
    Map.Entry<Long, Long> newest = ends.lastEntry();
    if (newest != null && fromNs >= newest.getKey() && fromNs <= newest.getValue()) {
      totalNs += Math.max(0, toNs - newest.getValue());
      ends.put(newest.getKey(), Math.max(toNs, newest.getValue()));
      return;
    }
    long start = fromNs;
    long end = toNs;
    for (var before = ends.floorEntry(end);
        before != null && before.getValue() >= start;
        before = ends.floorEntry(end)) {
      start = Math.min(start, before.getKey());
      end = Math.max(end, before.getValue());
      totalNs -= before.getValue() - before.getKey();
      ends.remove(before.getKey());
    }
    ends.put(start, end);
    totalNs += end - start;
    if (ends.size() > MAX_PERIODS) {
      // a log may run backwards, as with journalctl --reverse
      boolean forwards = start - ends.firstKey() > ends.lastKey() - start;
      ends.remove(forwards ? ends.firstKey() : ends.lastKey());
      dropped++;
    }
  }

  /** The overlap between the stored intervals and the given one. */
  long coveredNs(long fromNs, long toNs) {
    long coveredNs = 0;
    for (var one = ends.floorEntry(toNs);
        one != null && one.getValue() > fromNs;
        one = ends.lowerEntry(one.getKey())) {
      coveredNs += Math.min(toNs, one.getValue()) - Math.max(fromNs, one.getKey());
    }
    return coveredNs;
  }

  /** Adds the intervals of another union, and joins those that are at most this far apart. */
  void addAll(Periods other, long gapNs) {
    other.ends.forEach((fromNs, toNs) -> add(fromNs, toNs + gapNs));
    dropped = Math.max(dropped, other.dropped);
  }

  /** The number of separate intervals. */
  long count() {
    return ends.size() + dropped;
  }

  long totalNs() {
    return totalNs;
  }
}
