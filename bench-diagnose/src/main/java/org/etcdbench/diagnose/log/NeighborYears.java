package org.etcdbench.diagnose.log;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.Stamp;
import org.jspecify.annotations.Nullable;

/** Gives a time without a year that of the nearest line that has one, as syslog needs. */
final class NeighborYears implements LogReader.Receiver {
  /** Lines before the first year wait for it. Each takes about 1.5 KB. */
  private static final int MAX_WAITING = 10_000;

  private final LogReader.Receiver next;
  private final List<MemberLine> waiting = new ArrayList<>();
  private @Nullable Instant neighbor;
  private boolean gaveUp;

  NeighborYears(LogReader.Receiver next) {
    this.next = next;
  }

  @Override
  public void entry(String member, LogEntry entry) throws LogException {
    Stamp stamp = entry.stamp();
    if (stamp != null && stamp.hasYear()) {
      neighbor = stamp.at();
      flush();
    } else if (neighbor == null && !gaveUp && (stamp != null || !waiting.isEmpty())) {
      waiting.add(new MemberLine(member, entry));
      gaveUp = waiting.size() == MAX_WAITING;
      if (gaveUp) {
        flush();
      }
      return;
    }
    pass(member, entry);
  }

  /** Passes on what has been held back. Call it after the last entry. */
  void flush() throws LogException {
    for (MemberLine one : waiting) {
      pass(one.member(), one.entry());
    }
    waiting.clear();
  }

  private void pass(String member, LogEntry entry) throws LogException {
    Stamp stamp = entry.stamp();
    if (stamp == null || stamp.hasYear() || neighbor == null) {
      next.entry(member, entry);
      return;
    }
    Stamp dated = stamp.inYearOf(neighbor);
    neighbor = dated.at();
    next.entry(member, entry.at(dated));
  }
}
