package org.etcdbench.report.internal.view.run;

import static org.etcdbench.core.internal.Units.BYTES_PER_MIB;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.chart.Point;
import org.etcdbench.report.chart.TimeChart;
import org.etcdbench.report.chart.TimeChart.Line;
import org.etcdbench.report.chart.TimeChart.Panel;
import org.etcdbench.report.chart.TimeChart.Summary;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Figure;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.table.Row;

/** Plots load, generator and member metrics over time, with one chart per row. */
final class TimeSection {
  /** More points per line would be indistinguishable and would enlarge the page. */
  private static final int MAX_POINTS = 150;

  /** The number of events of each kind that a chart marks, the most severe first. */
  private static final int MAX_EVENTS = 4;

  /** The chart limit. A result with more rows also gets fewer points, panels and events. */
  private static final int MAX_CHARTS = 20;

  private final ReportContext context;
  private final boolean detailed;

  private TimeSection(ReportContext context) {
    this.context = context;
    this.detailed = context.rows().count() <= MAX_CHARTS;
  }

  /** The section starts expanded if the cluster was disturbed, because it shows the effects. */
  static Section of(BenchResult result, ReportContext context, List<SeriesEntry> series) {
    List<DisturbStep> steps = result.disturbed().map(DisturbResult::steps).orElse(List.of());
    Section section =
        new TimeSection(context)
            .section(series.stream().collect(Collectors.groupingBy(SeriesEntry::scenario)), steps);
    return steps.isEmpty() ? section : section.opened();
  }

  private Section section(Map<String, List<SeriesEntry>> series, List<DisturbStep> steps) {
    Map<String, Timeline> timelines = new LinkedHashMap<>();
    Map<String, TimeEvents.Found> events = new LinkedHashMap<>();
    List<Figure> figures = new ArrayList<>();
    int left = 0;
    for (ReportContext.Group group : context.groups()) {
      List<TimeChart> charts = new ArrayList<>();
      for (Row row : group.rows()) {
        Timeline timeline = Timeline.of(series.getOrDefault(row.scenario().id(), List.of()));
        if (timeline.isEmpty()) {
          continue;
        }
        if (timelines.size() == MAX_CHARTS) {
          left++;
          continue;
        }
        String name = context.name(group, row);
        TimeEvents.Found found =
            TimeEvents.of(
                row.result(),
                timeline,
                detailed ? MAX_EVENTS : MAX_EVENTS / 2,
                steps.stream()
                    .filter(step -> Objects.equals(step.database(), row.scenario().database()))
                    .toList());
        timelines.put(name, timeline);
        events.put(name, found);
        charts.add(chart(name, row, timeline, found));
      }
      for (TimeChart chart : TimeChart.alike(charts)) {
        figures.add(Figure.of(chart, "time-" + figures.size()));
      }
    }
    return section(figures, timelines, events, left);
  }

  private Section section(
      List<Figure> figures,
      Map<String, Timeline> timelines,
      Map<String, TimeEvents.Found> events,
      int left) {
    if (figures.isEmpty()) {
      String none = "This result has no time series (timeseries.csv).";
      return new Section("time", "Over time", "", List.of(new Block.Prose(none)));
    }
    List<Block> blocks = new ArrayList<>();
    blocks.add(new Block.Plots(figures));
    if (left > 0) {
      String more = Units.count(left, "more test");
      blocks.add(new Block.Prose("See timeseries.csv for the per-second data of " + more + "."));
    }
    List<Block> tables = new ArrayList<>(List.of(TimeTables.runs(timelines)));
    if (detailed) {
      TimeTables.events(events).ifPresent(table -> tables.add(table));
    }
    blocks.add(new Block.Folded("As tables", tables));
    String intro =
        "Per-second metrics for each run in sequence. Markers show leader changes, slow applies, member log events and load generator pauses.";
    return new Section("time", "Over time", intro, blocks);
  }

  private TimeChart chart(String name, Row row, Timeline timeline, TimeEvents.Found found) {
    TimeLines lines = new TimeLines(timeline, detailed ? MAX_POINTS : MAX_POINTS / 3);
    List<Panel> panels = new ArrayList<>();
    panels.add(
        new Panel(
            "Requests per second",
            Unit.PER_SEC,
            false,
            throughput(lines),
            targets(row, Set.of(Slo.Figure.QPS)),
            List.of()));
    panels.add(
        new Panel(
            "Latency",
            Unit.MS,
            true,
            latency(lines),
            targets(row, Set.of(Slo.Figure.P50, Slo.Figure.P99)),
            List.of()));
    if (detailed) {
      add(panels, "CPU (100% is one core)", Unit.PERCENT, false, cpu(lines));
      add(panels, "Leader disk latency (mean)", Unit.MS, true, disk(lines));
      add(panels, "Leader database size", Unit.MIB, false, Stream.of(database(lines)));
    }
    return new TimeChart(name, panels, timeline.sections(), found.events(), lines.pointSec(), null);
  }

  /** The user's targets for the given figures. */
  private List<TimeChart.Target> targets(Row row, Set<Slo.Figure> figures) {
    return context.slos(row).stream()
        .filter(slo -> figures.contains(slo.figure()))
        .map(slo -> new TimeChart.Target(slo.text(), slo.limit()))
        .toList();
  }

  /** Adds a panel of those lines that have values, unless there are none. */
  private static void add(
      List<Panel> panels, String label, Unit unit, boolean logarithmic, Stream<Line> lines) {
    List<Line> known =
        lines
            .filter(line -> line.points().stream().anyMatch(point -> Double.isFinite(point.y())))
            .toList();
    if (!known.isEmpty()) {
      panels.add(new Panel(label, unit, logarithmic, known, List.of(), List.of()));
    }
  }

  private static List<Line> throughput(TimeLines lines) {
    Line ok =
        lines.of("succeeded", SeriesPoint.LOAD, SeriesColumn.OK_PER_SEC, Summary.MEAN_AND_RANGE);
    Line failed =
        lines.of("failed", SeriesPoint.LOAD, SeriesColumn.FAILED_PER_SEC, Summary.GREATEST);
    boolean any = failed.points().stream().anyMatch(point -> point.y() > 0);
    return any ? List.of(ok, failed) : List.of(ok);
  }

  private static List<Line> latency(TimeLines lines) {
    return List.of(
        lines.of("p50", SeriesPoint.LOAD, SeriesColumn.P50_MS, Summary.MEAN),
        lines.of("p99", SeriesPoint.LOAD, SeriesColumn.P99_MS, Summary.GREATEST));
  }

  private static Stream<Line> cpu(TimeLines lines) {
    return Stream.of(
        lines.member("leader", true, SeriesColumn.CPU_PCT),
        lines.member("follower", false, SeriesColumn.CPU_PCT),
        lines.of("generator", SeriesPoint.GENERATOR, SeriesColumn.CPU_PCT, Summary.MEAN));
  }

  private static Stream<Line> disk(TimeLines lines) {
    return Stream.of(
        lines.member("WAL sync", true, SeriesColumn.WAL_SYNC_MEAN_MS),
        lines.member("commit", true, SeriesColumn.BACKEND_COMMIT_MEAN_MS));
  }

  private static Line database(TimeLines lines) {
    Line bytes = lines.member("size", true, SeriesColumn.DB_BYTES);
    return new Line(
        bytes.label(),
        TimeChart.Summary.MEAN,
        bytes.points().stream().map(at -> new Point(at.x(), at.y() / BYTES_PER_MIB)).toList(),
        List.of());
  }
}
