package org.etcdbench.core.run.scenario;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.derived.CompactionStart;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.util.Units;

/**
 * The compactions that a load requested and etcd accepted.
 *
 * @param requested when each was requested
 */
record Compactions(List<Instant> requested) {
  private List<Instant> within(IterationResult iteration) {
    Instant end = iteration.startedAt().plusNanos(iteration.windowNs());
    return requested.stream()
        .filter(at -> !at.isBefore(iteration.startedAt()) && at.isBefore(end))
        .toList();
  }

  /** These compactions, and those that the members' metrics show. */
  List<CompactionStart> with(List<CompactionStart> observed) {
    return Stream.concat(
            requested.stream().map(at -> new CompactionStart(at, at)), observed.stream())
        .toList();
  }

  /**
   * Adds each compaction to the point of its second. The last point takes the rest of the window.
   */
  List<SeriesPoint> markedIn(List<SeriesPoint> points, IterationResult iteration) {
    List<SeriesPoint> marked = new ArrayList<>(points);
    int index = 0;
    for (Instant at : points.isEmpty() ? List.<Instant>of() : within(iteration)) {
      while (index < marked.size() - 1 && !at.isBefore(marked.get(index).at())) {
        index++;
      }
      SeriesPoint point = marked.get(index);
      Map<SeriesColumn, Double> values = new HashMap<>(point.values());
      values.merge(SeriesColumn.COMPACTIONS, 1.0, Double::sum);
      marked.set(index, new SeriesPoint(point.at(), point.source(), values));
    }
    return marked;
  }

  /** Says how many fell into the measured iterations; empty if there are no such iterations. */
  Optional<Finding> finding(PeriodicCompaction settings, List<IterationResult> iterations) {
    List<IterationResult> measured =
        iterations.stream().filter(one -> one.kind() == IterationResult.Kind.MEASUREMENT).toList();
    if (measured.isEmpty()) {
      return Optional.empty();
    }
    int count = measured.stream().mapToInt(one -> within(one).size()).sum();
    if (count > 0) {
      return Optional.of(
          new Finding(
              Finding.Code.COMPACTED,
              Units.count(count, "compaction") + " started during the measurement"));
    }
    return Optional.of(
        new Finding(
            Finding.Code.NOT_COMPACTED,
            "no compaction started during the measurement, so the figures do not show its effect; the load must last longer than "
                + Durations.format(settings.interval())
                + " and write more than "
                + Units.groupedCount(settings.keptRevisions(), "revision")));
  }
}
