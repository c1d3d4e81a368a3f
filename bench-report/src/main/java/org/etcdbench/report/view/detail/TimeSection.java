package org.etcdbench.report.view.detail;

import static org.etcdbench.core.util.Units.BYTES_PER_MIB;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.Point;
import org.etcdbench.report.chart.TimeChart;
import org.etcdbench.report.chart.TimeChart.Line;
import org.etcdbench.report.chart.TimeChart.Panel;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.view.detail.TimeLines.Track;

/** Plots load, generator and member metrics over time, with one chart per row. */
final class TimeSection {
  /** More points per line would be indistinguishable and would enlarge the page. */
  private static final int MAX_POINTS = 150;

  /** The number of events of each kind that a chart marks, the most severe first. */
  private static final int MAX_EVENTS = 4;

  /** The chart limit. A result with more rows also gets fewer points, panels and events. */
  private static final int MAX_CHARTS = 20;

  private static final String INTRO =
      "Per-second metrics for each run in sequence. Markers show leader changes, slow applies, member log events and load generator pauses.";

  private static final String REDUCED =
      "Long series are reduced: a point shows the worst second of its period for p99 and failed requests, and the mean for other lines. The tables use every second.";

  private final ReportContext context;
  private final boolean detailed;

  private TimeSection(ReportContext context) {
    this.context = context;
    this.detailed = context.rows().count() <= MAX_CHARTS;
  }

  /** The section starts expanded if the cluster was disturbed, because it shows the effects. */
  static Section of(BenchResult result, ReportContext context, PageSeries series)
      throws IOException {
    List<DisturbStep> steps = result.disturbed().map(DisturbResult::steps).orElse(List.of());
    Section section = new TimeSection(context).section(series, steps);
    return steps.isEmpty() ? section : section.opened();
  }

  /** The parts of one row's series that the page shows. */
  private record Reduced(Timeline timeline, TimeLines lines, TimeEvents events, RunSpreads spreads)
      implements PageSeries.Sink {
    @Override
    public void add(Timeline.Part part, SeriesPoint point) {
      lines.add(part, point);
      events.add(part, point);
      spreads.add(part, point);
    }
  }

  private Reduced reduced(Row row, Timeline timeline) {
    return new Reduced(
        timeline,
        new TimeLines(timeline, detailed ? MAX_POINTS : MAX_POINTS / 3),
        new TimeEvents(row.result(), timeline, detailed ? MAX_EVENTS : MAX_EVENTS / 2),
        new RunSpreads(timeline));
  }

  private Section section(PageSeries series, List<DisturbStep> steps) throws IOException {
    Map<String, Reduced> charted = new HashMap<>();
    int left = 0;
    for (Row row : context.rows().toList()) {
      Timeline timeline = series.timeline(row.scenario().id());
      if (timeline.isEmpty()) {
        continue;
      }
      if (charted.size() == MAX_CHARTS) {
        left++;
      } else {
        charted.put(row.scenario().id(), reduced(row, timeline));
      }
    }
    series.replay(charted);
    return section(charted, steps, left);
  }

  private Section section(Map<String, Reduced> charted, List<DisturbStep> steps, int left) {
    Map<String, RunSpreads> spreads = new LinkedHashMap<>();
    Map<String, TimeEvents.Found> events = new LinkedHashMap<>();
    List<Figure> figures = new ArrayList<>();
    for (ReportContext.Group group : context.groups()) {
      List<TimeChart> charts = new ArrayList<>();
      for (Row row : group.rows()) {
        Reduced reduced = charted.get(row.scenario().id());
        if (reduced == null) {
          continue;
        }
        String name = context.name(group, row);
        TimeEvents.Found found =
            reduced
                .events()
                .found(
                    steps.stream()
                        .filter(step -> Objects.equals(step.database(), row.scenario().database()))
                        .toList());
        spreads.put(name, reduced.spreads());
        events.put(name, found);
        charts.add(chart(name, row, reduced, found));
      }
      for (TimeChart chart : TimeChart.alike(charts)) {
        figures.add(Figure.of(chart, "time-" + figures.size()));
      }
    }
    boolean anyLong = charted.values().stream().anyMatch(one -> one.timeline().isLong());
    return section(figures, spreads, events, left, anyLong ? INTRO + " " + REDUCED : INTRO);
  }

  private Section section(
      List<Figure> figures,
      Map<String, RunSpreads> spreads,
      Map<String, TimeEvents.Found> events,
      int left,
      String intro) {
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
    List<Block> tables = new ArrayList<>(List.of(TimeTables.runs(spreads)));
    if (detailed) {
      TimeTables.events(events).ifPresent(table -> tables.add(table));
    }
    blocks.add(new Block.Folded("As tables", tables));
    return new Section("time", "Over time", intro, blocks);
  }

  private TimeChart chart(String name, Row row, Reduced reduced, TimeEvents.Found found) {
    TimeLines lines = reduced.lines();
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
    return new TimeChart(
        name, panels, reduced.timeline().sections(), found.events(), lines.pointSec(), null);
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
    Line ok = lines.of(Track.SUCCEEDED);
    Line failed = lines.of(Track.FAILED);
    boolean any = failed.points().stream().anyMatch(point -> point.y() > 0);
    return any ? List.of(ok, failed) : List.of(ok);
  }

  private static List<Line> latency(TimeLines lines) {
    return List.of(lines.of(Track.P50), lines.of(Track.P99));
  }

  private static Stream<Line> cpu(TimeLines lines) {
    return Stream.of(
        lines.of(Track.LEADER_CPU), lines.of(Track.FOLLOWER_CPU), lines.of(Track.GENERATOR_CPU));
  }

  private static Stream<Line> disk(TimeLines lines) {
    return Stream.of(lines.of(Track.WAL_SYNC), lines.of(Track.COMMIT));
  }

  private static Line database(TimeLines lines) {
    Line bytes = lines.of(Track.DATABASE);
    return new Line(
        bytes.label(),
        TimeChart.Summary.MEAN,
        bytes.points().stream().map(at -> new Point(at.x(), at.y() / BYTES_PER_MIB)).toList(),
        List.of());
  }
}
