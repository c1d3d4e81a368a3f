package org.etcdbench.report.view.detail;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.report.chart.Point;
import org.etcdbench.report.chart.TimeChart.Line;
import org.etcdbench.report.chart.TimeChart.Range;
import org.etcdbench.report.chart.TimeChart.Summary;

/**
 * Builds chart lines from a time series, downsampled to a limited number of points as it is read.
 */
final class TimeLines implements PageSeries.Sink {
  private static final int MIN_POINTS_PER_RUN = 5;

  /** Members under a small CPU quota are sampled many seconds apart, which is no gap. */
  private static final double MIN_GAP_SEC = 60;

  /** Whose values a line shows. */
  private enum Origin {
    LOAD,
    GENERATOR,
    LEADER,
    FOLLOWER;

    private Optional<String> source(Timeline.Part part) {
      return switch (this) {
        case LOAD -> Optional.of(SeriesPoint.LOAD);
        case GENERATOR -> Optional.of(SeriesPoint.GENERATOR);
        case LEADER -> part.leader();
        case FOLLOWER -> part.follower();
      };
    }
  }

  /** The lines that a chart can show. */
  enum Track {
    SUCCEEDED("succeeded", Origin.LOAD, SeriesColumn.OK_PER_SEC, Summary.MEAN_AND_RANGE),
    FAILED("failed", Origin.LOAD, SeriesColumn.FAILED_PER_SEC, Summary.GREATEST),
    P50("p50", Origin.LOAD, SeriesColumn.P50_MS, Summary.MEAN),
    P99("p99", Origin.LOAD, SeriesColumn.P99_MS, Summary.GREATEST),
    LEADER_CPU("leader", Origin.LEADER, SeriesColumn.CPU_PCT, Summary.MEAN),
    FOLLOWER_CPU("follower", Origin.FOLLOWER, SeriesColumn.CPU_PCT, Summary.MEAN),
    GENERATOR_CPU("generator", Origin.GENERATOR, SeriesColumn.CPU_PCT, Summary.MEAN),
    WAL_SYNC("WAL sync", Origin.LEADER, SeriesColumn.WAL_SYNC_MEAN_MS, Summary.MEAN),
    COMMIT("commit", Origin.LEADER, SeriesColumn.BACKEND_COMMIT_MEAN_MS, Summary.MEAN),
    DATABASE("size", Origin.LEADER, SeriesColumn.DB_BYTES, Summary.MEAN);

    private final String label;
    private final Origin origin;
    private final SeriesColumn column;
    private final Summary summary;

    Track(String label, Origin origin, SeriesColumn column, Summary summary) {
      this.label = label;
      this.origin = origin;
      this.column = column;
      this.summary = summary;
    }
  }

  /**
   * The place of a chart point.
   *
   * @param fromSec the start of its run, or of the axis if the runs are joined
   * @param index its position after that start
   */
  private record Slot(double fromSec, long index) {
    private static final Comparator<Slot> IN_ORDER =
        Comparator.comparingDouble(Slot::fromSec).thenComparingLong(Slot::index);
  }

  /** The values that one chart point stands for. */
  private static final class Merged {
    private final DoubleSummaryStatistics values = new DoubleSummaryStatistics();
    private final DoubleSummaryStatistics secs = new DoubleSummaryStatistics();
  }

  private final Timeline timeline;
  private final int pointSec;
  private final List<Builder> builders = new ArrayList<>();

  /** Limits each line to about {@code maxPoints} points. */
  TimeLines(Timeline timeline, int maxPoints) {
    this.timeline = timeline;
    int runs = Math.max(1, timeline.parts().size());
    int mostOfARun = Math.max(MIN_POINTS_PER_RUN, maxPoints / runs);
    double longestSec =
        timeline.parts().stream().mapToDouble(Timeline.Part::lengthSec).max().orElse(0);
    double eachSec =
        timeline.joinsRuns() ? timeline.lengthSec() / maxPoints : longestSec / mostOfARun;
    this.pointSec = (int) Math.max(1, Math.ceil(eachSec));
    for (Track track : Track.values()) {
      builders.add(new Builder(track));
    }
  }

  /** The number of seconds that each chart point covers. */
  int pointSec() {
    return pointSec;
  }

  @Override
  public void add(Timeline.Part part, SeriesPoint point) {
    for (Builder builder : builders) {
      if (builder.track.origin.source(part).filter(point.source()::equals).isPresent()) {
        point.value(builder.track.column).ifPresent(value -> builder.add(part, point.at(), value));
      }
    }
  }

  /** The line of the points that were added. */
  Line of(Track track) {
    return builders.stream().filter(one -> one.track == track).findFirst().orElseThrow().build();
  }

  private final class Builder {
    private final Track track;
    private final Map<Slot, Merged> slots = new TreeMap<>(Slot.IN_ORDER);
    private final Map<Integer, Long> valuesByRun = new HashMap<>();

    private Builder(Track track) {
      this.track = track;
    }

    private void add(Timeline.Part part, Instant at, double value) {
      OptionalDouble sec = part.within(at);
      if (sec.isPresent()) {
        Merged merged = slots.computeIfAbsent(slot(part, sec.getAsDouble()), slot -> new Merged());
        merged.values.accept(value);
        merged.secs.accept(part.at(at));
      }
    }

    /**
     * A short line merges equal numbers of values, so that jitter in their times cannot skip a
     * point. A long one merges equal periods, so that a period without values stays empty.
     */
    private Slot slot(Timeline.Part part, double sec) {
      if (!timeline.isLong()) {
        long earlier = valuesByRun.merge(part.run(), 1L, Long::sum) - 1;
        return new Slot(part.fromSec(), earlier / pointSec);
      }
      double fromSec = timeline.joinsRuns() ? 0 : part.fromSec();
      // a value covers the second before its time
      return new Slot(fromSec, (long) Math.max(0, sec - fromSec - 0.5) / pointSec);
    }

    private Line build() {
      List<Point> points = new ArrayList<>();
      List<Range> ranges = new ArrayList<>();
      Map.Entry<Slot, Merged> previous = null;
      for (Map.Entry<Slot, Merged> slot : slots.entrySet()) {
        OptionalDouble gap = previous == null ? OptionalDouble.empty() : gapSec(previous, slot);
        if (gap.isPresent()) {
          points.add(new Point(gap.getAsDouble(), Double.NaN));
          ranges.add(new Range(gap.getAsDouble(), Double.NaN, Double.NaN));
        }
        DoubleSummaryStatistics values = slot.getValue().values;
        double atSec = (slot.getValue().secs.getMin() + slot.getValue().secs.getMax()) / 2;
        points.add(
            new Point(
                atSec, track.summary == Summary.GREATEST ? values.getMax() : values.getAverage()));
        ranges.add(new Range(atSec, values.getMin(), values.getMax()));
        previous = slot;
      }
      boolean ranged = track.summary == Summary.MEAN_AND_RANGE && pointSec > 1;
      return new Line(track.label, track.summary, points, ranged ? ranges : List.of());
    }

    /** Where the line breaks between two points; empty if it continues. */
    private OptionalDouble gapSec(Map.Entry<Slot, Merged> before, Map.Entry<Slot, Merged> after) {
      if (after.getKey().fromSec() > before.getKey().fromSec()) {
        return OptionalDouble.of(after.getKey().fromSec());
      }
      double lastSec = before.getValue().secs.getMax();
      return timeline.isLong() && after.getValue().secs.getMin() - lastSec > MIN_GAP_SEC
          ? OptionalDouble.of(lastSec)
          : OptionalDouble.empty();
    }
  }
}
