package org.etcdbench.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;

/**
 * Plots a figure over the values of a setting, such as throughput over clients.
 *
 * @param setting the title of the horizontal axis
 * @param figure the title of the vertical axis
 * @param targets upper limits, if the unit is milliseconds; may be empty
 */
public record CurveChart(
    String title,
    String setting,
    String figure,
    Unit unit,
    List<Line> lines,
    List<RateChart.Target> targets)
    implements Chart {
  private static final double TOP = 28;
  private static final double PLOT_HEIGHT = 190;
  private static final double BELOW = 42;
  private static final double INSET = 24;
  private static final int MAX_TICKS = 6;

  /** Settings that span at least this factor get a logarithmic axis. */
  private static final double LOG_SPAN = 10;

  public CurveChart {
    lines = List.copyOf(lines);
    targets = List.copyOf(targets);
  }

  /** The values of one series, which are kept in ascending order of the setting. */
  public record Line(String label, List<Value> values) {
    public Line {
      values = values.stream().sorted(Comparator.comparingDouble(Value::setting)).toList();
    }

    /** The parts that are joined. An unknown figure or another quota interrupts a line. */
    public List<List<Value>> segments() {
      List<List<Value>> segments = new ArrayList<>();
      for (int i = 0; i < values.size(); i++) {
        Value value = values.get(i);
        if (value.known()) {
          if (i == 0 || !values.get(i - 1).known() || values.get(i - 1).quota() != value.quota()) {
            segments.add(new ArrayList<>());
          }
          segments.get(segments.size() - 1).add(value);
        }
      }
      return segments;
    }
  }

  /**
   * A figure, and its range over the runs.
   *
   * @param figure NaN if unknown or invalid
   * @param quota whether members had a CPU quota, which lower settings may lack
   */
  public record Value(double setting, double figure, double min, double max, boolean quota) {
    private boolean known() {
      return Double.isFinite(figure);
    }
  }

  /** Whether there is no figure to draw. */
  public boolean isEmpty() {
    return values().noneMatch(Value::known);
  }

  private Stream<Value> values() {
    return lines.stream().flatMap(line -> line.values().stream());
  }

  @Override
  public int markCount() {
    return (int) values().count();
  }

  @Override
  public String description() {
    return isEmpty()
        ? "No data."
        : lines.stream()
            .map(
                line ->
                    line.values().stream()
                        .map(this::text)
                        .collect(Collectors.joining(", ", line.label() + ": ", ".")))
            .collect(Collectors.joining(" "));
  }

  private String text(Value value) {
    return unit.text(value.figure())
        + " at "
        + tick(value.setting())
        + (value.quota() ? " (CPU quota)" : "");
  }

  private static String tick(double setting) {
    return setting == Math.rint(setting) ? Units.fixed(setting, 0) : Units.plain(setting);
  }

  @Override
  public String svg(String id) {
    return svg(id, List.of());
  }

  @Override
  public String svg(String id, List<Chart> neighbors) {
    Legend legend = new Legend(Legend.lines(lines.stream().map(Line::label).toList()));
    double bottom = TOP + PLOT_HEIGHT;
    Svg svg = Svg.of(this, id, Svg.WIDTH, bottom + BELOW + legend.height());
    DoubleStream figures =
        Neighbors.alike(CurveChart.class, this, neighbors)
            .filter(one -> one.unit == unit)
            .flatMapToDouble(CurveChart::figures);
    Scale ys =
        unit == Unit.MS
            ? Scale.fitting(figures, bottom, TOP, MAX_TICKS)
            : Scale.fromZero(figures, bottom, TOP, MAX_TICKS);
    Frame frame = new Frame(Axes.widthOf(ys, unit), TOP, Svg.WIDTH, bottom);
    Scale xs = settings(frame);
    shadeQuota(svg, frame, xs);
    Axes axes = new Axes(svg, frame);
    axes.left(ys, unit, figure + (ys.logarithmic() ? " (log)" : ""));
    axes.bottom(xs, CurveChart::tick, setting + (xs.logarithmic() ? " (log)" : ""));
    targets.forEach(
        target -> TargetLine.draw(svg, target.label(), frame, ys.at(target.ms()), frame.right()));
    for (int i = 0; i < lines.size(); i++) {
      draw(svg, lines.get(i), LineStyle.of(i), xs, ys);
    }
    legend.draw(svg, bottom + BELOW);
    return svg.finish();
  }

  private DoubleStream figures() {
    return DoubleStream.concat(
        values()
            .filter(Value::known)
            .flatMapToDouble(one -> DoubleStream.of(one.figure(), one.min(), one.max())),
        targets.stream().mapToDouble(RateChart.Target::ms));
  }

  private Scale settings(Frame frame) {
    List<Double> ticks = values().map(Value::setting).distinct().sorted().toList();
    double low = ticks.isEmpty() ? 0 : ticks.get(0);
    double high = ticks.size() < 2 ? low + 1 : ticks.get(ticks.size() - 1);
    return new Scale(
        low > 0 && high >= LOG_SPAN * low,
        low,
        high,
        frame.left() + INSET,
        frame.right() - INSET,
        ticks);
  }

  private void shadeQuota(Svg svg, Frame frame, Scale xs) {
    OptionalDouble first = values().filter(Value::quota).mapToDouble(Value::setting).min();
    if (first.isEmpty()) {
      return;
    }
    double from =
        values()
            .filter(one -> !one.quota())
            .mapToDouble(one -> (xs.at(one.setting()) + xs.at(first.getAsDouble())) / 2)
            .max()
            .orElse(frame.left());
    svg.rect(from, frame.top(), frame.right() - from, frame.bottom() - frame.top());
    svg.ink(Ink.BAND).attr("fill-opacity", 0.22).end();
    svg.labelBefore(frame.right(), frame.top() - 10, "shaded: slowed by a CPU quota");
  }

  private void draw(Svg svg, Line line, LineStyle style, Scale xs, Scale ys) {
    for (List<Value> segment : line.segments()) {
      List<Point> points =
          segment.stream().map(one -> new Point(one.setting(), one.figure())).toList();
      style.drawLine(svg, points, xs, ys);
      for (Value value : segment) {
        double x = xs.at(value.setting());
        style.drawRange(svg, x, value.min(), value.max(), ys);
        svg.path(style.marker().path(x, ys.at(value.figure()), 4))
            .ink(style.ink())
            .endWithTip(line.label() + ": " + text(value));
      }
    }
  }
}
