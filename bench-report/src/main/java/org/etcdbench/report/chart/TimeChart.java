package org.etcdbench.report.chart;

import com.google.common.collect.Streams;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.util.Median;
import org.jspecify.annotations.Nullable;

/**
 * A time series chart: stacked panels that share a time axis and event markers.
 *
 * @param panels from top to bottom; at least one
 * @param sections labeled periods, such as runs, in ascending order; may be empty
 * @param events in any order; may be empty
 * @param pointSec the number of seconds per point, at least 1
 * @param origin the time at 0 s, to label the axis in UTC; null to label it with elapsed time
 */
public record TimeChart(
    String title,
    List<Panel> panels,
    List<Section> sections,
    List<Event> events,
    int pointSec,
    @Nullable Instant origin)
    implements Chart {

  private static final double LANE = 15;
  private static final double FIRST_LINE = 12;
  private static final double BELOW = 42;
  private static final double PANEL_TITLE = 28;
  private static final double ONE_PANEL = 230;
  private static final double OF_MANY = 110;

  /** The approximate number of tooltip columns. */
  private static final int COLUMNS = 12;

  /** From this length, figures of a run's points could differ much from those of its seconds. */
  private static final int COARSE_POINT_SEC = 60;

  /**
   * Lines that share a y axis.
   *
   * @param label the axis title
   * @param logarithmic whether to use a log scale, on which values at or below 0 are gaps
   * @param lines lines with the same label are drawn thin, with one style and one name
   * @param reach additional values that the axis must cover
   */
  public record Panel(
      String label,
      Unit unit,
      boolean logarithmic,
      List<Line> lines,
      List<Target> targets,
      List<Double> reach) {
    public Panel {
      lines = List.copyOf(lines);
      targets = List.copyOf(targets);
      reach = List.copyOf(reach);
    }

    /** The distinct line labels. */
    List<String> labels() {
      return lines.stream().map(Line::label).distinct().toList();
    }

    DoubleStream values() {
      return Stream.of(
              lines.stream().flatMapToDouble(Line::values),
              targets.stream().mapToDouble(Target::value),
              reach.stream().mapToDouble(value -> value))
          .flatMapToDouble(values -> values);
    }

    /** The extreme values that another panel must cover to have the same scale. */
    private Stream<Double> ends() {
      double[] finite = values().filter(Double::isFinite).sorted().toArray();
      return finite.length == 0
          ? Stream.empty()
          : DoubleStream.of(
                  finite[0],
                  // the lower bound on a logarithmic axis
                  DoubleStream.of(finite).filter(value -> value > 0).findFirst().orElse(0),
                  finite[finite.length - 1])
              .boxed();
    }

    private String sentence() {
      return Stream.concat(
              labels().stream().map(this::range),
              targets.stream().map(target -> "target " + target.label()))
          .collect(Collectors.joining("; ", label + ": ", "."));
    }

    private String range(String name) {
      double[] values = finite(name, line -> line.points().stream().mapToDouble(Point::y));
      double[] all = finite(name, Line::values);
      return values.length == 0
          ? name + " has no data"
          : "%s %s to %s, median %s"
              .formatted(
                  name,
                  unit.text(all[0]),
                  unit.text(all[all.length - 1]),
                  unit.text(Median.upper(values)));
    }

    /** Returns the sorted finite values of all lines with this label. */
    private double[] finite(String name, Function<Line, DoubleStream> of) {
      return lines.stream()
          .filter(line -> line.label().equals(name))
          .flatMapToDouble(of)
          .filter(Double::isFinite)
          .sorted()
          .toArray();
    }
  }

  /** A target value, drawn as a labeled horizontal line. */
  public record Target(String label, double value) {
    public Target {
      if (!(value > 0 && Double.isFinite(value))) {
        throw new IllegalArgumentException("a target must be above 0, got: " + value);
      }
    }
  }

  /**
   * One time series.
   *
   * @param summary how tooltips aggregate several points
   * @param points x in seconds, ascending; a y of NaN makes a gap
   * @param ranges the minimum and maximum of aggregated points, ascending in time; may be empty
   */
  public record Line(String label, Summary summary, List<Point> points, List<Range> ranges) {
    public Line {
      points = List.copyOf(points);
      ranges = List.copyOf(ranges);
    }

    private DoubleStream values() {
      return DoubleStream.concat(
          points.stream().mapToDouble(Point::y),
          ranges.stream().flatMapToDouble(range -> DoubleStream.of(range.low(), range.high())));
    }
  }

  /** How to aggregate values. */
  public enum Summary {
    MEAN,
    MEAN_AND_RANGE,
    GREATEST
  }

  /**
   * The minimum and maximum of the values aggregated into one point.
   *
   * @param low NaN, together with {@code high}, for a gap
   */
  public record Range(double atSec, double low, double high) {
    public Range {
      requireFinite("atSec", atSec);
      if (low > high || Double.isNaN(low) != Double.isNaN(high)) {
        throw new IllegalArgumentException(
            "a range must have low <= high, got: " + low + ", " + high);
      }
    }
  }

  /** A labeled period that lasts until the next section. */
  public record Section(double fromSec, String label) {
    public Section {
      requireFinite("fromSec", fromSec);
    }
  }

  /**
   * An event marked on the time axis.
   *
   * @param kind a label of one or two words
   * @param text the tooltip
   */
  public record Event(double atSec, Marker marker, String kind, String text) {
    public Event {
      requireFinite("atSec", atSec);
    }
  }

  private static void requireFinite(String name, double sec) {
    if (!Double.isFinite(sec)) {
      throw new IllegalArgumentException(name + " must be finite, got: " + sec);
    }
  }

  public TimeChart {
    if (pointSec < 1) {
      throw new IllegalArgumentException("pointSec must be at least 1, got: " + pointSec);
    }
    panels = List.copyOf(panels);
    sections = List.copyOf(sections);
    events = List.copyOf(events);
    if (panels.isEmpty()) {
      throw new IllegalArgumentException("a time chart needs at least one panel");
    }
  }

  /** Returns copies of the charts in which panels with the same label share a scale. */
  public static List<TimeChart> alike(List<TimeChart> charts) {
    Map<String, List<Double>> ends =
        charts.stream()
            .flatMap(chart -> chart.panels().stream())
            .collect(
                Collectors.groupingBy(
                    Panel::label, Collectors.flatMapping(Panel::ends, Collectors.toList())));
    return charts.stream().map(chart -> chart.reaching(ends)).toList();
  }

  private TimeChart reaching(Map<String, List<Double>> ends) {
    List<Panel> reaching =
        panels.stream()
            .map(
                panel ->
                    new Panel(
                        panel.label(),
                        panel.unit(),
                        panel.logarithmic(),
                        panel.lines(),
                        panel.targets(),
                        ends.getOrDefault(panel.label(), List.of())))
            .toList();
    return new TimeChart(title, reaching, sections, events, pointSec, origin);
  }

  TimeAxis axis() {
    return new TimeAxis(origin);
  }

  private String moment(double sec) {
    return axis().moments(Unit.SECONDS::text).apply(sec);
  }

  @Override
  public String description() {
    Stream<String> happened =
        EventMarks.chronological(events).stream()
            .map(e -> "At " + moment(e.atSec()) + " " + e.kind() + ": " + e.text() + ".");
    Stream<String> reduced =
        origin == null && pointSec >= COARSE_POINT_SEC
            ? Stream.of("Medians, and ranges without shading, are of points of " + pointSec + " s.")
            : Stream.empty();
    return Streams.concat(panels.stream().map(Panel::sentence), reduced, happened)
        .collect(Collectors.joining(" "));
  }

  @Override
  public String svg(String id) {
    double panelHeight = panels.size() == 1 ? ONE_PANEL : OF_MANY;
    boolean atEnds = panels.stream().allMatch(p -> EndLabels.fit(p.labels(), panelHeight));
    List<String> names = panels.stream().flatMap(p -> p.labels().stream()).distinct().toList();
    double right = Svg.WIDTH - (atEnds ? EndLabels.width(names) : 16);
    Scale xs = xs(left(panelHeight), right);
    EventMarks marks = EventMarks.of(events, xs);
    double sectionsAt = FIRST_LINE + 6;
    double marksAt = sectionsAt + (sections.isEmpty() ? 0 : LANE);
    double first = Math.max(marksAt + marks.height(), PANEL_TITLE);
    double bottom = first + panels.size() * (panelHeight + PANEL_TITLE) - PANEL_TITLE;
    Legend legend = legend(atEnds ? List.of() : names, marks);
    Svg svg = Svg.of(this, id, Svg.WIDTH, bottom + BELOW + legend.height());
    Frame all = new Frame(xs.from(), first, right, bottom);
    sections(svg, sectionsAt, all, xs);
    for (int i = 0; i < panels.size(); i++) {
      double top = first + i * (panelHeight + PANEL_TITLE);
      Frame frame = new Frame(xs.from(), top, right, top + panelHeight);
      double titleY = i == 0 ? FIRST_LINE : top - 10;
      new TimePanel(panels.get(i), frame, xs, names, atEnds).draw(svg, titleY);
    }
    Axes axes = new Axes(svg, all);
    axes.labels(xs, axis().labels(xs.ticks()));
    axes.title(timeTitle());
    marks.draw(svg, marksAt, bottom, this::moment);
    new TimeTooltips(svg, this, all, xs).draw(COLUMNS);
    legend.draw(svg, bottom + BELOW);
    return svg.finish();
  }

  private String timeTitle() {
    if (pointSec == 1) {
      return axis().title();
    }
    boolean shaded =
        panels.stream().flatMap(p -> p.lines().stream()).anyMatch(l -> !l.ranges().isEmpty());
    String each = axis().title() + "; each point is " + pointSec + " s";
    return shaded ? each + ", shading shows the per-second min and max" : each;
  }

  private static Legend legend(List<String> names, EventMarks marks) {
    List<Legend.Entry> entries = new ArrayList<>(Legend.lines(names));
    entries.addAll(marks.legend());
    return new Legend(entries);
  }

  private double left(double panelHeight) {
    return panels.stream()
        .mapToDouble(p -> Axes.widthOf(TimePanel.scale(p, panelHeight, 0), p.unit()))
        .max()
        .orElse(0);
  }

  private Scale xs(double left, double right) {
    DoubleStream points =
        panels.stream()
            .flatMap(panel -> panel.lines().stream())
            .flatMap(line -> line.points().stream())
            .mapToDouble(Point::x);
    DoubleStream marks =
        DoubleStream.concat(
            sections.stream().mapToDouble(Section::fromSec),
            events.stream().mapToDouble(Event::atSec));
    double[] all = DoubleStream.concat(points, marks).toArray();
    double low = DoubleStream.of(all).min().orElse(0);
    double high = DoubleStream.of(all).max().orElse(0);
    double from = low >= 0 && low < high / 4 ? 0 : low;
    int most = (int) Math.max(3, (right - left) / 60);
    double to = high > from ? high : from + 1;
    return new Scale(false, from, to, left, right, axis().ticks(from, to, most));
  }

  private void sections(Svg svg, double top, Frame all, Scale xs) {
    for (int i = 0; i < sections.size(); i++) {
      Section section = sections.get(i);
      double x = xs.at(section.fromSec());
      double end = i + 1 < sections.size() ? xs.at(sections.get(i + 1).fromSec()) : all.right();
      svg.group().ink(Ink.MUTED).attr("font-size", Svg.SMALL_FONT);
      svg.path(Svg.vertical(x, top, all.bottom()));
      svg.stroked(1).dashed("4 3").end();
      String text = TextWidth.cut(section.label(), end - x - 8, Svg.SMALL_FONT);
      if (text.length() > 1) {
        svg.label(x + 4, top + 11, text);
      }
      svg.end();
    }
  }
}
