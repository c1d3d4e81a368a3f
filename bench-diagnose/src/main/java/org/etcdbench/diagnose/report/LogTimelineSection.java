package org.etcdbench.diagnose.report;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.log.result.LogCount;
import org.etcdbench.diagnose.log.result.LogTimeline;
import org.etcdbench.diagnose.log.result.LogTimeline.Interval;
import org.etcdbench.report.chart.Marker;
import org.etcdbench.report.chart.Point;
import org.etcdbench.report.chart.TimeChart;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.doc.Table;

/** The timeline of a log analysis, as a chart and as a table. */
final class LogTimelineSection {

  /** More marks of one kind would hide the lines; the table has them all. */
  private static final int MAX_MARKS = 40;

  private static final int CLOCK_LABELS = 4;

  private record Mark(LogCount kind, Marker marker) {}

  private static final List<Mark> MARKS =
      List.of(
          new Mark(LogCount.LEADER_CHANGES, Marker.DIAMOND),
          new Mark(LogCount.QUOTA_ERRORS, Marker.CROSS),
          new Mark(LogCount.LATE_HEARTBEATS, Marker.TRIANGLE),
          new Mark(LogCount.COMPACTIONS, Marker.SQUARE),
          new Mark(LogCount.DEFRAGMENTATIONS, Marker.PLUS));

  private final LogTimeline timeline;
  private final long stepSec;
  private final long startSec;
  private final long steps;

  private LogTimelineSection(LogTimeline timeline) {
    this.timeline = timeline;
    this.stepSec = timeline.step().toSeconds();
    this.startSec = timeline.first().getEpochSecond() / stepSec * stepSec;
    this.steps = (timeline.last().getEpochSecond() - startSec) / stepSec + 1;
  }

  static Section of(LogTimeline timeline) {
    LogTimelineSection part = new LogTimelineSection(timeline);
    return new Section(
        "timeline",
        "Timeline",
        "All members, in intervals of "
            + Durations.format(timeline.step())
            + ". Zero means that nothing slow was logged.",
        List.of(new Block.Graphic(part::blocks, List.of())));
  }

  private List<Block> blocks() {
    return List.of(
        new Block.Plots(List.of(Figure.of(chart(), "log-timeline"))),
        new Block.Folded("As a table", List.of(table())));
  }

  private TimeChart chart() {
    List<TimeChart.Line> times =
        Stream.of(
                line("expensive", one -> ms(one.longestExpensive())),
                line("other requests", one -> ms(one.longestOther())),
                line("WAL sync", one -> ms(one.longestSync())))
            .toList();
    List<TimeChart.Line> occurred =
        times.stream()
            .filter(line -> line.points().stream().anyMatch(point -> point.y() > 0))
            .toList();
    List<TimeChart.Panel> panels = new ArrayList<>();
    panels.add(
        new TimeChart.Panel(
            "longest time",
            Unit.MS,
            false,
            occurred.isEmpty() ? times.subList(1, 2) : occurred,
            List.of(),
            List.of()));
    if (timeline.intervals().stream().anyMatch(one -> one.bytes() >= Units.BYTES_PER_MIB)) {
      panels.add(
          new TimeChart.Panel(
              "size of slow requests",
              Unit.MIB,
              false,
              List.of(line("total size", one -> one.bytes() / Units.BYTES_PER_MIB)),
              List.of(),
              List.of()));
    }
    long every = Math.max(1, (steps + CLOCK_LABELS - 1) / CLOCK_LABELS);
    List<TimeChart.Section> clock =
        LongStream.iterate(0, step -> step < steps, step -> step + every)
            .mapToObj(
                step ->
                    new TimeChart.Section(
                        (double) (step * stepSec), clock(startSec + step * stepSec)))
            .toList();
    return new TimeChart(
        "Slow requests and events since " + LogTimes.time(Instant.ofEpochSecond(startSec)) + " UTC",
        panels,
        clock,
        marks(),
        Math.toIntExact(stepSec),
        null);
  }

  private String clock(long sec) {
    boolean withinDay = steps * stepSec < Duration.ofDays(1).toSeconds();
    return DateTimeFormatter.ofPattern(withinDay ? "HH:mm:ss" : "yyyy-MM-dd HH:mm", Locale.ROOT)
        .format(Instant.ofEpochSecond(sec).atOffset(ZoneOffset.UTC));
  }

  private TimeChart.Line line(String label, ToDoubleFunction<Interval> value) {
    double[] values = new double[Math.toIntExact(steps)];
    timeline
        .intervals()
        .forEach(
            one -> values[Math.toIntExact(offsetSec(one) / stepSec)] = value.applyAsDouble(one));
    return new TimeChart.Line(
        label,
        TimeChart.Summary.GREATEST,
        IntStream.range(0, values.length)
            .mapToObj(i -> new Point((double) (i * stepSec), values[i]))
            .toList(),
        List.of());
  }

  private long offsetSec(Interval interval) {
    return interval.from().getEpochSecond() - startSec;
  }

  private static double ms(Duration time) {
    return time.toNanos() / Units.NS_PER_MS;
  }

  private List<TimeChart.Event> marks() {
    List<TimeChart.Event> events = new ArrayList<>();
    for (Mark mark : MARKS) {
      timeline.intervals().stream()
          .filter(one -> one.count(mark.kind()) > 0)
          .sorted(
              Comparator.comparing((Interval one) -> one.count(mark.kind()))
                  .thenComparing(Interval::longestOther)
                  .reversed())
          .limit(MAX_MARKS)
          .forEach(
              one ->
                  events.add(
                      new TimeChart.Event(
                          (double) offsetSec(one),
                          mark.marker(),
                          mark.kind().noun(1),
                          one.count(mark.kind()) + " at " + LogTimes.time(one.from()))));
    }
    return events;
  }

  private Table table() {
    List<LogCount> kinds =
        Stream.of(LogCount.values())
            .filter(kind -> timeline.intervals().stream().anyMatch(one -> one.count(kind) > 0))
            .toList();
    return Table.of(
        "Intervals with events",
        "The chart marks at most " + MAX_MARKS + " intervals for each kind of event.",
        Stream.concat(
                Stream.of("from (UTC)", "longest expensive", "longest other", "longest sync"),
                kinds.stream().map(kind -> kind.noun(2)))
            .toList(),
        1,
        timeline.intervals().stream().map(one -> row(one, kinds)).toList());
  }

  private static List<String> row(Interval interval, List<LogCount> kinds) {
    List<String> cells = new ArrayList<>(List.of(LogTimes.time(interval.from())));
    Stream.of(interval.longestExpensive(), interval.longestOther(), interval.longestSync())
        .forEach(time -> cells.add(time.isZero() ? "" : LogTimes.time(time)));
    kinds.forEach(
        kind -> cells.add(interval.count(kind) == 0 ? "" : Units.number(interval.count(kind))));
    return cells;
  }
}
