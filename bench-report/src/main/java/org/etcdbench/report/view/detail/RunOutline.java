package org.etcdbench.report.view.detail;

import java.time.Duration;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/** Collects what must be known about a run before its points can be placed on a chart. */
final class RunOutline {
  private final int run;
  private final Remainders remainders = new Remainders();
  private final NavigableSet<String> leaders = new TreeSet<>();
  private final NavigableSet<String> followers = new TreeSet<>();
  private @Nullable Instant firstLoad;
  private @Nullable Instant lastLoad;
  private @Nullable Instant lastLeader;
  private long loadPoints;
  private boolean chronological = true;

  RunOutline(int run) {
    this.run = run;
  }

  void add(SeriesPoint point) {
    chronological &= remainders.follows(point);
    if (!remainders.isWhole(point)) {
      return;
    }
    if (point.source().equals(SeriesPoint.LOAD)) {
      firstLoad = firstLoad == null ? point.at() : firstLoad;
      lastLoad = point.at();
      loadPoints++;
    }
    point.value(SeriesColumn.LEADER).ifPresent(leader -> addMember(point, leader > 0));
  }

  private void addMember(SeriesPoint point, boolean leads) {
    if (leads) {
      chronological &= lastLeader == null || !point.at().isBefore(lastLeader);
      lastLeader = point.at();
      leaders.add(point.source());
    } else {
      followers.add(point.source());
    }
  }

  /**
   * Whether the points of each source came in the order of time, and those of the leaders too.
   * Nothing else depends on the order between sources, which a killed run does not keep.
   */
  boolean chronological() {
    return chronological;
  }

  /** The run at a position on the axis; empty if the load was not observed. */
  Optional<Timeline.Part> part(double fromSec) {
    if (firstLoad == null || lastLoad == null) {
      return Optional.empty();
    }
    // each point covers the preceding second
    Instant from = firstLoad.minusSeconds(1);
    double lengthSec = Duration.between(from, lastLoad).toNanos() / Units.NS_PER_S;
    return Optional.of(
        new Timeline.Part(
            run,
            from,
            fromSec,
            lengthSec,
            loadPoints,
            leaders.stream().findFirst(),
            followers.stream().findFirst()));
  }
}
