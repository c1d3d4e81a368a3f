package org.etcdbench.report.chart;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ByteSizes;
import org.etcdbench.core.util.Units;

/**
 * Plots metrics that share a unit against the database size.
 *
 * @param lines may be empty
 */
public record SizeChart(String title, Unit unit, List<Line> lines) implements Chart {
  private static final double TOP = 28;
  private static final double PLOT_HEIGHT = 170;
  private static final double BELOW = 42;
  private static final double RIGHT_MARGIN = 30;
  private static final int MAX_TICKS = 6;

  public SizeChart {
    lines = List.copyOf(lines);
  }

  /** One metric's values, by ascending database size. */
  public record Line(String label, List<Value> values) {
    public Line {
      values = List.copyOf(values);
    }
  }

  /** The median and the range of a figure at one size. */
  public record Value(double sizeMib, double median, double min, double max) {}

  @Override
  public String description() {
    return lines.stream()
        .map(
            line ->
                line.values().stream()
                    .map(this::text)
                    .collect(Collectors.joining(", ", line.label() + ": ", ".")))
        .collect(Collectors.joining(" "));
  }

  private String text(Value value) {
    return unit.text(value.median()) + " at " + Unit.MIB.text(value.sizeMib());
  }

  @Override
  public String svg(String id) {
    Legend legend = new Legend(Legend.lines(lines.stream().map(Line::label).toList()));
    double bottom = TOP + PLOT_HEIGHT;
    Svg svg = Svg.of(this, id, Svg.WIDTH, bottom + BELOW + legend.height());
    Scale ys = Scale.fromZero(values().mapToDouble(Value::max), bottom, TOP, MAX_TICKS);
    Frame frame = new Frame(Axes.widthOf(ys, unit), TOP, Svg.WIDTH - RIGHT_MARGIN, bottom);
    Scale xs =
        new Scale(
            false,
            0,
            values().mapToDouble(Value::sizeMib).max().orElse(1),
            frame.left(),
            frame.right(),
            values().map(Value::sizeMib).distinct().sorted().toList());
    Axes axes = new Axes(svg, frame);
    axes.left(ys, unit, unit == Unit.MIB ? "size" : "time");
    axes.bottom(
        xs,
        mib -> Units.spaced(ByteSizes.exact(Math.round(mib * Units.BYTES_PER_MIB))),
        "database size");
    for (int i = 0; i < lines.size(); i++) {
      draw(svg, lines.get(i), LineStyle.of(i), xs, ys);
    }
    legend.draw(svg, bottom + BELOW);
    return svg.finish();
  }

  private Stream<Value> values() {
    return lines.stream().flatMap(line -> line.values().stream());
  }

  private void draw(Svg svg, Line line, LineStyle style, Scale xs, Scale ys) {
    List<Point> points =
        line.values().stream().map(value -> new Point(value.sizeMib(), value.median())).toList();
    style.drawLine(svg, points, xs, ys);
    for (Value value : line.values()) {
      double x = xs.at(value.sizeMib());
      style.drawRange(svg, x, value.min(), value.max(), ys);
      svg.path(style.marker().path(x, ys.at(value.median()), 4))
          .ink(style.ink())
          .endWithTip(line.label() + ": " + text(value));
    }
  }
}
