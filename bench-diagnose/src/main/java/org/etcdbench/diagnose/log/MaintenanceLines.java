package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLine;
import org.etcdbench.core.observe.log.LogMessage;
import org.jspecify.annotations.Nullable;

/** Follows the compactions and defragmentations of one member. */
final class MaintenanceLines {
  /**
   * An excerpt may lack a compaction's end, so its first line explains delays only for this long.
   */
  private static final long OPEN_COMPACTION_NS = Duration.ofSeconds(30).toNanos();

  private final String member;
  private final CauseTally compactions;
  private final CompactionTally times;

  /** Whether the next compaction only finishes one that a restart or a snapshot interrupted. */
  private boolean resumed;

  private @Nullable Long compactingSinceNs;
  private @Nullable Long defragmentingSinceNs;

  MaintenanceLines(String member, CauseTally compactions, CompactionTally times) {
    this.member = member;
    this.times = times;
    this.compactions = compactions;
  }

  /** Takes each entry, and returns the duration of the defragmentation that it ends, in ns. */
  OptionalLong take(LogEntry entry, long nowNs) {
    String message = entry.message();
    if (compactingSinceNs != null
        && nowNs > compactingSinceNs
        && nowNs - compactingSinceNs <= OPEN_COMPACTION_NS) {
      compactions.active(compactingSinceNs, nowNs);
    }
    if (LogMessage.COMPACTION_BEGINS.begins(message)) {
      end();
      compactingSinceNs = nowNs;
    } else if (LogMessage.COMPACTED.begins(message)) {
      compactingSinceNs = null;
      Long revision = entry.number("compact-revision", "");
      Long tookNs = LogLine.tookNs(entry);
      if (revision != null && tookNs != null && !resumed) {
        times.add(member, revision, tookNs);
      }
      resumed = false;
    } else if (LogMessage.COMPACTION_RESUMED.begins(message)) {
      resumed = true;
    } else if (LogMessage.DEFRAGMENTED.begins(message)) {
      return OptionalLong.of(Objects.requireNonNullElse(LogLine.tookNs(entry), 0L));
    } else if (LogMessage.DEFRAGMENTATION_BEGINS.begins(message)) {
      defragmentingSinceNs = entry.stamp() == null ? null : nowNs;
    } else if (LogMessage.DEFRAGMENTATION_ENDS.begins(message)) {
      long sinceNs = Objects.requireNonNullElse(defragmentingSinceNs, nowNs);
      defragmentingSinceNs = null;
      return OptionalLong.of(Math.max(0, nowNs - sinceNs));
    }
    return OptionalLong.empty();
  }

  /** Counts a compaction whose end the log lacks. */
  void end() {
    compactions.events(compactingSinceNs == null ? 0 : 1);
    compactingSinceNs = null;
  }
}
