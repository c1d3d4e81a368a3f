package org.etcdbench.diagnose.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.diagnose.rules.History;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.report.chart.Marker;
import org.etcdbench.report.chart.Point;
import org.etcdbench.report.chart.TimeChart;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;

/** The history from Prometheus, as a chart and a table of events. */
record HistorySection(History history) {
  /** More points than pixels would only enlarge the page. */
  private static final int MAX_POINTS = 400;

  private static final int MAX_EVENTS = 100;

  /** Empty if there is nothing to draw. */
  static Optional<Section> of(History history) {
    HistorySection part = new HistorySection(history);
    List<TimeChart.Panel> panels = part.panels();
    if (panels.isEmpty()) {
      return Optional.empty();
    }
    List<Block> blocks = new ArrayList<>();
    blocks.add(new Block.Plots(List.of(Figure.of(part.chart(panels), "history"))));
    if (!history.events().isEmpty()) {
      blocks.add(part.table());
    }
    return Optional.of(
        new Section(
            "history",
            "History",
            "Each point is the highest value in its time. Percentiles are interpolated within their buckets.",
            true,
            blocks));
  }

  private int pointsPerGroup() {
    return (history.points() + MAX_POINTS - 1) / MAX_POINTS;
  }

  private double sec(int point) {
    return (double) point * history.step().toSeconds();
  }

  private List<TimeChart.Panel> panels() {
    List<TimeChart.Panel> panels = new ArrayList<>();
    for (LatencyMetric metric : LatencyMetric.values()) {
      TimeChart.Target limit = new TimeChart.Target(metric.limitMs() + " ms", metric.limitMs());
      panels.add(
          new TimeChart.Panel(
              "p99 of " + metric.noun(),
              Unit.MS,
              true,
              lines(history.of(Signal.of(metric)), 1),
              List.of(limit),
              // leaves room for the label of the limit
              List.of(3.0 * metric.limitMs())));
    }
    double[] writes = history.median(Signal.WRITES_PER_SEC);
    panels.add(linear("writes", Unit.PER_SEC, lines(Map.of("cluster", writes), 1)));
    double[] reads = history.total(Signal.READS_PER_SEC);
    panels.add(linear("reads", Unit.PER_SEC, lines(Map.of("cluster", reads), 1)));
    panels.add(
        linear("database size", Unit.MIB, lines(history.of(Signal.DB_BYTES), Units.BYTES_PER_MIB)));
    panels.removeIf(panel -> panel.lines().isEmpty());
    return panels;
  }

  private static TimeChart.Panel linear(String label, Unit unit, List<TimeChart.Line> lines) {
    return new TimeChart.Panel(label, unit, false, lines, List.of(), List.of());
  }

  private List<TimeChart.Line> lines(Map<String, double[]> members, double divisor) {
    return members.entrySet().stream()
        .filter(one -> DoubleStream.of(one.getValue()).anyMatch(value -> value > 0))
        .map(
            one ->
                new TimeChart.Line(
                    one.getKey(),
                    TimeChart.Summary.GREATEST,
                    points(one.getValue(), divisor),
                    List.of()))
        .toList();
  }

  private List<Point> points(double[] values, double divisor) {
    List<Point> points = new ArrayList<>();
    for (int from = 0; from < values.length; from += pointsPerGroup()) {
      int to = Math.min(values.length, from + pointsPerGroup());
      points.add(
          new Point(
              sec(from),
              Arrays.stream(values, from, to).filter(Double::isFinite).max().orElse(Double.NaN)
                  / divisor));
    }
    return points;
  }

  private TimeChart chart(List<TimeChart.Panel> panels) {
    List<TimeChart.Event> marks =
        latestEvents()
            .map(
                event ->
                    new TimeChart.Event(
                        sec(event.point()),
                        marker(event.kind()),
                        event.kind().noun(),
                        event.member()))
            .toList();
    return new TimeChart(
        "The members since " + history.time(0) + " UTC",
        panels,
        List.of(),
        marks,
        (int) sec(pointsPerGroup()),
        history.start());
  }

  private Stream<History.Event> latestEvents() {
    List<History.Event> events = history.events();
    return events.stream().skip(Math.max(0, events.size() - MAX_EVENTS));
  }

  private static Marker marker(History.Kind kind) {
    return switch (kind) {
      case LEADER_CHANGE -> Marker.DIAMOND;
      case RESTART -> Marker.CROSS;
      case DEFRAGMENTATION -> Marker.PLUS;
      case JOIN -> Marker.TRIANGLE;
      case DEPARTURE -> Marker.DOWN;
    };
  }

  private Table table() {
    return Table.of(
        "Events",
        history.events().size() > MAX_EVENTS ? "Only the last " + MAX_EVENTS + " are shown." : "",
        List.of("by (UTC)", "event", "seen on", "count"),
        3,
        latestEvents()
            .map(
                event ->
                    List.of(
                        history.time(event.point()),
                        event.kind().noun(),
                        event.member(),
                        Integer.toString(event.count())))
            .toList());
  }
}
