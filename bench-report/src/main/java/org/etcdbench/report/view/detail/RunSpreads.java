package org.etcdbench.report.view.detail;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.util.Median;

/**
 * The minimum, median and maximum of the load's per-second values in each run. An exact median
 * needs all values, so those of a run are held until its last point.
 */
final class RunSpreads implements PageSeries.Sink {
  static final List<SeriesColumn> COLUMNS =
      List.of(SeriesColumn.OK_PER_SEC, SeriesColumn.P50_MS, SeriesColumn.P99_MS);

  /** The figures are NaN if no second has a value. */
  record Spread(int seconds, double min, double median, double max) {
    private static Spread of(double[] values) {
      return new Spread(
          values.length,
          Arrays.stream(values).min().orElse(Double.NaN),
          Median.upper(values),
          Arrays.stream(values).max().orElse(Double.NaN));
    }

    DoubleStream figures() {
      return DoubleStream.of(min, median, max);
    }
  }

  private static final class Run {
    private final Map<SeriesColumn, DoubleStream.Builder> held = new EnumMap<>(SeriesColumn.class);
    private final Map<SeriesColumn, Spread> spreads = new EnumMap<>(SeriesColumn.class);
    private long points;

    private void add(SeriesColumn column, double value) {
      held.computeIfAbsent(column, first -> DoubleStream.builder()).add(value);
    }

    private void end() {
      held.forEach((column, values) -> spreads.put(column, Spread.of(values.build().toArray())));
      held.clear();
    }
  }

  private final Timeline timeline;
  private final Map<Integer, Run> runs = new HashMap<>();

  RunSpreads(Timeline timeline) {
    this.timeline = timeline;
  }

  List<Timeline.Part> parts() {
    return timeline.parts();
  }

  @Override
  public void add(Timeline.Part part, SeriesPoint point) {
    Run run = run(part);
    // a run in progress may have grown since its points were counted
    if (!point.source().equals(SeriesPoint.LOAD) || run.points == part.loadPoints()) {
      return;
    }
    for (SeriesColumn column : COLUMNS) {
      point.value(column).filter(Double::isFinite).ifPresent(value -> run.add(column, value));
    }
    if (++run.points == part.loadPoints()) {
      run.end();
    }
  }

  /** The spread of one of {@link #COLUMNS}, once all points have been added. */
  Spread of(Timeline.Part part, SeriesColumn column) {
    Run run = run(part);
    run.end();
    return run.spreads.getOrDefault(column, Spread.of(new double[0]));
  }

  private Run run(Timeline.Part part) {
    return runs.computeIfAbsent(part.run(), number -> new Run());
  }
}
