package org.etcdbench.report.view.detail;

import static org.etcdbench.core.util.Units.NS_PER_S;

import com.google.common.collect.Lists;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.report.chart.TimeChart;

/** Places a scenario's runs on one time axis, omitting the time between them. */
record Timeline(List<Part> parts) {

  /** The gap between two runs on the axis, in seconds. */
  private static final double GAP = 1;

  private static final double LONG_SEC = 3600;

  /** A long timeline with more runs has no room for a boundary and several points for each. */
  private static final int MAX_SEPARATE_RUNS = 30;

  /** The number of labels such as "runs 1001–1440" that fit above a chart. */
  private static final int JOINED_SECTIONS = 3;

  /**
   * One run on the axis.
   *
   * @param from the start of the first observed second
   * @param fromSec the position of {@code from} on the axis
   * @param lengthSec the observed duration
   * @param loadPoints the number of points of the load
   * @param leader the first source, by name, that led during the run
   * @param follower the first source, by name, that followed during the run
   */
  record Part(
      int run,
      Instant from,
      double fromSec,
      double lengthSec,
      long loadPoints,
      Optional<String> leader,
      Optional<String> follower) {
    /** The position of an instant on the axis. */
    double at(Instant moment) {
      return fromSec + Duration.between(from, moment).toNanos() / NS_PER_S;
    }

    /** The position of an instant on the axis; empty if it is outside the observed period. */
    OptionalDouble within(Instant moment) {
      double at = at(moment);
      // members are sampled slightly later than the load
      return at < fromSec || at > fromSec + lengthSec + GAP
          ? OptionalDouble.empty()
          : OptionalDouble.of(Math.min(at, fromSec + lengthSec));
    }
  }

  /** The position of the run that follows these. */
  static double after(List<Part> parts) {
    if (parts.isEmpty()) {
      return 0;
    }
    Part last = parts.get(parts.size() - 1);
    return last.fromSec() + (last.lengthSec() + GAP);
  }

  boolean isEmpty() {
    return parts.isEmpty();
  }

  double lengthSec() {
    return Math.max(0, after(parts) - GAP);
  }

  /** Whether the runs last more than an hour together. */
  boolean isLong() {
    return lengthSec() > LONG_SEC;
  }

  /** Whether the runs are too many to be drawn apart. */
  boolean joinsRuns() {
    return isLong() && parts.size() > MAX_SEPARATE_RUNS;
  }

  /** The start of each run, or of each group of joined runs; empty for a single run. */
  List<TimeChart.Section> sections() {
    if (parts.size() < 2) {
      return List.of();
    }
    int together = joinsRuns() ? (parts.size() + JOINED_SECTIONS - 1) / JOINED_SECTIONS : 1;
    return Lists.partition(parts, together).stream().map(Timeline::section).toList();
  }

  private static TimeChart.Section section(List<Part> runs) {
    Part first = runs.get(0);
    Part last = runs.get(runs.size() - 1);
    return new TimeChart.Section(
        first.fromSec(),
        runs.size() == 1 ? "run " + first.run() : "runs " + first.run() + "–" + last.run());
  }
}
