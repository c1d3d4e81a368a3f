package org.etcdbench.diagnose.log;

import com.google.common.base.Suppliers;
import com.google.common.hash.BloomFilter;
import com.google.common.hash.Funnels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.Stamp;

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

    /** Takes the entry of another member that interrupts those of the member with this number. */
    void interrupted(int member, LogEntry entry);

    void end();
  }

  /** Remembers the entries of all inputs, up to a limit. */
  static final class Memory {
    /** Takes 7 MB. A false match drops one line, and only where a file or part begins. */
    private static final int MAX_ENTRIES = 4_000_000;

    private final Supplier<BloomFilter<Long>> filter =
        Suppliers.memoize(() -> BloomFilter.create(Funnels.longFunnel(), MAX_ENTRIES, 1e-3));
    private int entries;

    /** Adds an entry with the name in its line, if any, and returns whether it was there before. */
    boolean repeats(String name, LogEntry entry) {
      Stamp stamp = entry.stamp();
      long time = stamp == null ? 0 : stamp.at().toEpochMilli() + name.hashCode();
      long hash = (time << Integer.SIZE) + entry.fields().hashCode();
      BloomFilter<Long> seen = filter.get();
      entries = Math.min(MAX_ENTRIES + 1, entries + 1);
      return entries <= MAX_ENTRIES ? !seen.put(hash) : seen.mightContain(hash);
    }
  }

  private final String source;
  private final BiPredicate<String, LogEntry> isRepetition;
  private final Receiver next;
  private final Map<String, Stamp> times = new HashMap<>();
  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<LogEntry> waiting = new ArrayList<>();

  /** Whether all entries since the start of a part were repetitions. */
  private boolean repeating = true;

  private boolean dropped;
  private boolean memberUnknown;
  private int member = 1;
  private int members = 1;

  LogParts(String source, BiPredicate<String, LogEntry> isRepetition, Receiver next) {
    this.source = source;
    this.isRepetition = isRepetition;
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
    boolean repeats = isRepetition.test(unnamed ? "" : name, entry);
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
    String id = WriterIds.in(entry);
    if (!id.isEmpty()) {
      int owner = owner(id);
      if (!memberUnknown && owner != member) {
        next.interrupted(member, entry);
        next.unnamed(owner, entry);
        return;
      }
      member = owner;
      memberUnknown = false;
    }
    waiting.add(entry);
    memberUnknown &= waiting.size() < MAX_WAITING;
    if (!memberUnknown) {
      release();
    }
  }

  /** An ID stays with one number. Without a new part, a new ID may be that of a replacement. */
  private int owner(String id) {
    if (numbers.size() < LogAnalyzer.MAX_MEMBERS && !numbers.containsKey(id)) {
      members += memberUnknown ? 1 : 0;
      numbers.put(id, memberUnknown ? members : member);
    }
    return numbers.getOrDefault(id, member);
  }

  /** Passes on what has been held back. */
  void release() throws LogException {
    for (LogEntry entry : waiting) {
      next.unnamed(member, entry);
    }
    waiting.clear();
  }

  /** Ends the members of this input. Call it after the last entry. */
  void end() throws LogException {
    release();
    next.end();
  }
}
