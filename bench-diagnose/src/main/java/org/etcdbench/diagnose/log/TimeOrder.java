package org.etcdbench.diagnose.log;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.Stamp;
import org.etcdbench.core.util.Units;

/** Passes entries on from oldest to newest, also if the input has the newest first. */
final class TimeOrder implements LogReader.Receiver {
  /** The order is decided from this many entries. */
  private static final int SAMPLE = 200;

  /** Each takes about 1.5 KB. */
  private static final int MAX_REVERSED = 100_000;

  private final String source;
  private final LogReader.Receiver next;
  private final List<MemberLine> held = new ArrayList<>();
  private boolean forwards;

  TimeOrder(String source, LogReader.Receiver next) {
    this.source = source;
    this.next = next;
  }

  @Override
  public void entry(String member, LogEntry entry) throws LogException {
    if (forwards) {
      next.entry(member, entry);
      return;
    }
    held.add(new MemberLine(member, entry));
    if (held.size() == SAMPLE && !descends()) {
      flush();
    } else if (held.size() > MAX_REVERSED) {
      throw new LogException(
          source,
          "has the newest line first, and more than "
              + Units.number(MAX_REVERSED)
              + " lines; pipe it through tac, or export it with the oldest line first, as with logcli --forward");
    }
  }

  /** Passes on what has been held back. Call it after the last entry. */
  void flush() throws LogException {
    for (MemberLine one : descends() ? Lists.reverse(held) : held) {
      next.entry(one.member(), one.entry());
    }
    held.clear();
    forwards = true;
  }

  /** Compares each member's times separately, because their logs may follow one another. */
  private boolean descends() {
    Map<List<String>, Stamp> byId = new HashMap<>();
    Map<String, LogEntry> previous = new HashMap<>();
    int up = 0;
    int down = 0;
    for (MemberLine one : held.subList(0, Math.min(SAMPLE, held.size()))) {
      Stamp stamp = one.entry().stamp();
      if (stamp == null) {
        continue;
      }
      String id = WriterIds.in(one.entry());
      Stamp own = byId.put(List.of(one.member(), id), stamp);
      LogEntry last = previous.put(one.member(), one.entry());
      Stamp before =
          last != null && WriterIds.mayBeSame(id, WriterIds.in(last)) ? last.stamp() : own;
      if (before != null) {
        up += before.precedes(stamp) ? 1 : 0;
        down += stamp.precedes(before) ? 1 : 0;
      }
    }
    return down > 2 * up;
  }
}
