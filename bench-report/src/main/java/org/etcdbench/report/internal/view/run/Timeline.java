package org.etcdbench.report.internal.view.run;

import static org.etcdbench.core.internal.Units.NS_PER_S;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.report.chart.TimeChart;

/** Places a scenario's runs on one time axis, omitting the time between them. */
record Timeline(List<Part> parts) {

  /** A shorter slice is only the remainder at the end of a measurement window. */
  private static final Duration MIN_SLICE = Duration.ofMillis(500);

  /** The gap between two runs on the axis, in seconds. */
  private static final double GAP = 1;

  /**
   * The observations of one run.
   *
   * @param from the start of the first observed second
   * @param fromSec the position of {@code from} on the axis
   * @param lengthSec the observed duration
   * @param points the points of all sources, in chronological order
   */
  record Part(int run, Instant from, double fromSec, double lengthSec, List<SeriesPoint> points) {
    List<SeriesPoint> of(String source) {
      return points.stream().filter(point -> point.source().equals(source)).toList();
    }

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

  /** Builds a scenario's timeline, which is empty if the load was not observed. */
  static Timeline of(List<SeriesEntry> entries) {
    Map<Integer, List<SeriesPoint>> runs =
        entries.stream()
            .collect(
                Collectors.groupingBy(
                    SeriesEntry::run,
                    TreeMap::new,
                    Collectors.mapping(SeriesEntry::point, Collectors.toList())));
    List<Part> parts = new ArrayList<>();
    double fromSec = 0;
    for (Map.Entry<Integer, List<SeriesPoint>> run : runs.entrySet()) {
      Optional<Part> part = part(run.getKey(), run.getValue(), fromSec);
      if (part.isPresent()) {
        parts.add(part.get());
        fromSec += part.get().lengthSec() + GAP;
      }
    }
    return new Timeline(parts);
  }

  private static Optional<Part> part(int run, List<SeriesPoint> points, double fromSec) {
    List<SeriesPoint> sorted =
        withoutRemainders(points.stream().sorted(Comparator.comparing(SeriesPoint::at)).toList());
    List<Instant> load =
        sorted.stream()
            .filter(p -> p.source().equals(SeriesPoint.LOAD))
            .map(SeriesPoint::at)
            .toList();
    if (load.isEmpty()) {
      return Optional.empty();
    }
    // each point covers the preceding second
    Instant from = load.get(0).minusSeconds(1);
    Instant to = load.get(load.size() - 1);
    double lengthSec = Duration.between(from, to).toNanos() / NS_PER_S;
    return Optional.of(new Part(run, from, fromSec, lengthSec, sorted));
  }

  /**
   * Drops the remainder after a window's last full second, which is too short for a meaningful rate
   * or p99.
   */
  private static List<SeriesPoint> withoutRemainders(List<SeriesPoint> sorted) {
    List<SeriesPoint> whole = new ArrayList<>();
    Map<String, Instant> last = new HashMap<>();
    for (SeriesPoint point : sorted) {
      Instant before = last.put(point.source(), point.at());
      if (before == null || !point.at().isBefore(before.plus(MIN_SLICE))) {
        whole.add(point);
      }
    }
    return whole;
  }

  boolean isEmpty() {
    return parts.isEmpty();
  }

  /** The start of each run; empty for a single run. */
  List<TimeChart.Section> sections() {
    return parts.size() < 2
        ? List.of()
        : parts.stream()
            .map(part -> new TimeChart.Section(part.fromSec(), "run " + part.run()))
            .toList();
  }
}
