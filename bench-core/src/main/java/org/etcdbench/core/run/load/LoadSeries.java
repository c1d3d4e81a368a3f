package org.etcdbench.core.run.load;

import static java.util.Objects.requireNonNull;
import static org.etcdbench.core.util.Units.NS_PER_MS;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.scenario.Outcome;

/** Converts an iteration's requests to a per-second time series. */
public final class LoadSeries {
  private static final long NS_PER_S = 1_000_000_000L;

  /** A closed load's window ends just after a burst, which would dominate a shorter last point. */
  private static final long SHORTEST_NS = NS_PER_S / 5;

  private LoadSeries() {}

  /**
   * Returns one point per second, including empty seconds; the last may be partial.
   *
   * @param intervals in time order
   */
  public static List<SeriesPoint> of(IterationResult iteration, List<IntervalRecording> intervals) {
    return from(0, iteration, intervals);
  }

  /** Like {@link #of}, without the earlier seconds. */
  public static List<SeriesPoint> from(
      long firstSecond, IterationResult iteration, List<IntervalRecording> intervals) {
    PeekingIterator<IntervalRecording> rest = Iterators.peekingIterator(intervals.iterator());
    List<SeriesPoint> points = new ArrayList<>();
    // failures recorded after the end of the window are omitted
    long untilNs = iteration.windowNs() - (iteration.windowNs() > NS_PER_S ? SHORTEST_NS : 0);
    for (long second = firstSecond; second * NS_PER_S < untilNs; second++) {
      points.add(point(iteration, second, take(second, rest)));
    }
    return points;
  }

  private static List<IntervalRecording> take(
      long second, PeekingIterator<IntervalRecording> rest) {
    List<IntervalRecording> taken = new ArrayList<>();
    while (rest.hasNext() && requireNonNull(rest.peek()).second() <= second) {
      IntervalRecording next = requireNonNull(rest.next());
      if (next.second() == second) {
        taken.add(next);
      }
    }
    return taken;
  }

  private static SeriesPoint point(
      IterationResult iteration, long second, List<IntervalRecording> parts) {
    long fromNs = second * NS_PER_S;
    long toNs = Math.min(fromNs + NS_PER_S, iteration.windowNs());
    double seconds = (toNs - fromNs) / (double) NS_PER_S;
    Map<SeriesColumn, Double> values = new EnumMap<>(SeriesColumn.class);
    values.put(SeriesColumn.OK_PER_SEC, 0.0);
    values.put(SeriesColumn.FAILED_PER_SEC, 0.0);
    for (IntervalRecording part : parts) {
      double perSec = part.response().count() / seconds;
      if (part.outcome() != Outcome.OK) {
        values.merge(SeriesColumn.FAILED_PER_SEC, perSec, Double::sum);
      } else if (part.response().count() > 0) {
        values.put(SeriesColumn.OK_PER_SEC, perSec);
        values.put(SeriesColumn.P50_MS, part.response().percentileNs(50) / NS_PER_MS);
        values.put(SeriesColumn.P99_MS, part.response().percentileNs(99) / NS_PER_MS);
      }
    }
    Instant at = iteration.startedAt().plusNanos(toNs);
    return new SeriesPoint(at, SeriesPoint.LOAD, values);
  }
}
