package org.etcdbench.core.observe.logs;

import com.google.common.base.Suppliers;
import com.google.common.hash.BloomFilter;
import com.google.common.hash.Funnels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Undoes the joining of files, which shows where the time goes back. What follows is dropped as far
 * as it repeats earlier lines, and is another member's log if it has another ID.
 */
final class LogParts implements LogReader.Receiver {
  /** This many entries wait for one that has the member's ID. */
  private static final int MAX_WAITING = 2000;

  /** Receives the entries of one input. */
  interface Receiver {
    /** Takes an entry whose line names its member. */
    void named(String member, LogEntry entry) throws LogException;

    /** Takes an entry of the member with this number, which counts from 1 in each input. */
    void unnamed(int member, LogEntry entry) throws LogException;

    void end();
  }

  /** Remembers the entries of all inputs, up to a limit. */
  static final class Memory {
    /** Takes 7 MB. A false match drops one line, and only where a file or part begins. */
    private static final int MAX_ENTRIES = 4_000_000;

    private final Supplier<BloomFilter<Long>> filter =
        Suppliers.memoize(() -> BloomFilter.create(Funnels.longFunnel(), MAX_ENTRIES, 1e-3));
    private int entries;

    /** Adds an entry, and returns whether it was there before. */
    boolean repeats(long hash) {
      BloomFilter<Long> seen = filter.get();
      entries = Math.min(MAX_ENTRIES + 1, entries + 1);
      return entries <= MAX_ENTRIES ? !seen.put(hash) : seen.mightContain(hash);
    }
  }

  private final String source;
  private final Memory memory;
  private final Receiver next;
  private final Map<String, Stamp> times = new HashMap<>();
  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<LogEntry> waiting = new ArrayList<>();

  /** Whether all entries since the start of a part were repetitions. */
  private boolean repeating = true;

  private boolean dropped;
  private boolean memberUnknown;
  private int member = 1;

  LogParts(String source, Memory memory, Receiver next) {
    this.source = source;
    this.memory = memory;
    this.next = next;
  }

  @Override
  public void entry(String name, LogEntry entry) throws LogException {
    Stamp stamp = entry.stamp();
    Stamp before = (stamp == null || entry.foreign()) ? null : times.put(name, stamp);
    boolean unnamed = name.equals(source);
    if (stamp != null && before != null && goesBack(before, stamp)) {
      release();
      repeating = true;
      memberUnknown |= unnamed && !numbers.isEmpty();
    }
    long time = stamp == null ? 0 : stamp.at().toEpochMilli() + (unnamed ? 0 : name.hashCode());
    boolean repeats = memory.repeats((time << Integer.SIZE) + entry.fields().hashCode());
    // several members may log the same line without a time, such as a panic
    repeating &= (stamp == null && !entry.foreign()) ? (dropped && repeats) : repeats;
    dropped = repeating;
    if (repeating) {
      return;
    }
    if (unnamed) {
      takeUnnamed(entry);
    } else {
      next.named(name, entry);
    }
  }

  /** A change between times with and without a zone may be the start of another file too. */
  private static boolean goesBack(Stamp before, Stamp stamp) {
    return stamp.zoned() == before.zoned()
        ? stamp.precedes(before)
        : stamp.at().isBefore(before.at());
  }

  private void takeUnnamed(LogEntry entry) throws LogException {
    String id = MemberLife.idIn(entry);
    if (!id.isEmpty() && memberUnknown) {
      member = numbers.getOrDefault(id, Collections.max(numbers.values()) + 1);
      memberUnknown = false;
    }
    if (!id.isEmpty() && numbers.size() < LogAnalyzer.MAX_MEMBERS) {
      numbers.putIfAbsent(id, member);
    }
    waiting.add(entry);
    memberUnknown &= waiting.size() < MAX_WAITING;
    if (!memberUnknown) {
      release();
    }
  }

  private void release() throws LogException {
    for (LogEntry entry : waiting) {
      next.unnamed(member, entry);
    }
    waiting.clear();
  }

  /** Passes on what has been held back. Call it after the last entry. */
  void end() throws LogException {
    release();
    next.end();
  }
}
