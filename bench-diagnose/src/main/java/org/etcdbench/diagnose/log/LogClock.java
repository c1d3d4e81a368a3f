package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.time.Instant;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.Stamp;
import org.jspecify.annotations.Nullable;

/** Follows the time and the order of one member's lines. */
final class LogClock {
  /** Lines of concurrent writers are out of order by less than this. */
  private static final Duration DISORDER = Duration.ofSeconds(5);

  /**
   * The place of a line.
   *
   * @param part the same for lines whose positions give their order
   * @param stamp that of the line, or else of the last line that had one
   */
  record Place(Part part, long position, @Nullable Stamp stamp) {
    /** Within one log the positions decide, and between logs the times. False if neither can. */
    boolean isAfter(Place other) {
      return part.equals(other.part)
          ? position > other.position
          : stamp != null && other.stamp != null && other.stamp.precedes(stamp);
    }

    /** Whether both times are known, and at most this far apart. */
    boolean isWithin(Duration time, Place other) {
      return stamp != null
          && other.stamp != null
          && Duration.between(stamp.at(), other.stamp.at()).abs().compareTo(time) <= 0;
    }

    /** Whether the times are known to be further apart than this. */
    boolean isBeyond(Duration time, Place other) {
      return stamp != null
          && other.stamp != null
          && stamp.zoned() == other.stamp.zoned()
          && !isWithin(time, other);
    }

    @Nullable Instant at() {
      return stamp == null ? null : stamp.at();
    }
  }

  /** Consecutive lines of one input, between which the time does not go back. */
  record Part(LogClock clock, long number) {}

  private Part part = new Part(this, 0);
  private long position;
  private @Nullable Stamp zoned;
  private @Nullable Stamp local;
  private @Nullable Stamp last;

  /**
   * Moves to the next line, and returns whether the time went back, as it does where files were
   * joined.
   */
  boolean advance(LogEntry entry) {
    position++;
    Stamp stamp = entry.stamp();
    if (stamp == null) {
      return false;
    }
    // the journal's time of a panic is local, whereas etcd's own lines have a zone
    Stamp before = stamp.zoned() ? zoned : local;
    if (stamp.zoned()) {
      zoned = stamp;
    } else {
      local = stamp;
    }
    last = entry.foreign() && !stamp.zoned() && zoned != null ? zoned : stamp;
    boolean back = before != null && stamp.at().plus(DISORDER).isBefore(before.at());
    if (back) {
      nextPart();
    }
    return back;
  }

  /** Records that the following lines may be older than those so far. */
  void nextPart() {
    part = new Part(this, part.number() + 1);
  }

  Place now() {
    return new Place(part, position, last);
  }
}
