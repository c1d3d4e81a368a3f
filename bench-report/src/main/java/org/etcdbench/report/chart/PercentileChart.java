package org.etcdbench.report.chart;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Plots latency by percentile on HdrHistogram's axis, log10(1 ÷ (1 − p)), which spaces p90, p99 and
 * p99.9 evenly. Both lists may be empty.
 */
public record PercentileChart(String title, List<Curve> curves, List<Target> targets)
    implements Chart {
  private static final double TOP = 28;
  private static final double PLOT_HEIGHT = 260;
  private static final double BELOW = 42;
  private static final double[] MARKS = {0, 50, 90, 99, 99.9, 99.99, 99.999, 99.9999};

  /**
   * One latency distribution.
   *
   * @param points in ascending order; the caller omits percentiles with too few samples
   */
  public record Curve(String label, List<At> points) {
    public Curve {
      points = List.copyOf(points);
    }
  }

  /** A labeled upper limit on the latency at a percentile. */
  public record Target(String label, At at) {}

  /**
   * The latency at a percentile.
   *
   * @param percentile at least 0 and below 100
   * @param ms in milliseconds; NaN makes a gap
   */
  public record At(double percentile, double ms) {
    public At {
      if (!(percentile >= 0 && percentile < 100)) {
        throw new IllegalArgumentException(
            "percentile must be at least 0 and below 100, got: " + percentile);
      }
    }

    private double x() {
      return -Math.log10(1 - percentile / 100);
    }

    private Point point() {
      return new Point(x(), ms);
    }
  }

  public PercentileChart {
    curves = List.copyOf(curves);
    targets = List.copyOf(targets);
  }

  @Override
  public String description() {
    return curves.isEmpty()
        ? "No data."
        : Stream.concat(
                curves.stream().map(PercentileChart::describe),
                targets.stream().map(target -> "Target: " + target.label() + "."))
            .collect(Collectors.joining(" "));
  }

  private static String describe(Curve curve) {
    String figures =
        marked(curve).stream()
            .filter(at -> at.percentile() > 0)
            .map(PercentileChart::text)
            .collect(Collectors.joining(", "));
    return curve.label() + ": " + (figures.isEmpty() ? "no latency data" : figures) + ".";
  }

  private static String text(At at) {
    if (at.percentile() == 0) {
      return "fastest request " + Unit.MS.text(at.ms());
    }
    return percent(at.percentile()) + " of requests within " + Unit.MS.text(at.ms());
  }

  /** Formats a percentile with all its leading nines and up to two more digits. */
  private static String percent(double percentile) {
    BigDecimal beyond = BigDecimal.valueOf(100 - percentile).round(new MathContext(2));
    return Unit.PERCENT.tick(BigDecimal.valueOf(100).subtract(beyond).doubleValue());
  }

  /** Returns the points nearest to each round percentile, and the last point. */
  private static List<At> marked(Curve curve) {
    List<At> finite = curve.points().stream().filter(at -> Double.isFinite(at.ms())).toList();
    if (finite.isEmpty()) {
      return List.of();
    }
    At last = finite.get(finite.size() - 1);
    return DoubleStream.concat(DoubleStream.of(MARKS), DoubleStream.of(last.percentile()))
        .filter(mark -> mark <= last.percentile())
        .mapToObj(mark -> nearest(finite, new At(mark, 0).x()))
        .distinct()
        .toList();
  }

  private static At nearest(List<At> points, double x) {
    return Collections.min(points, Comparator.comparingDouble(point -> Math.abs(point.x() - x)));
  }

  @Override
  public String svg(String id) {
    return svg(id, List.of());
  }

  @Override
  public String svg(String id, List<Chart> neighbors) {
    List<PercentileChart> alike = Neighbors.alike(PercentileChart.class, this, neighbors).toList();
    List<String> labels = curves.stream().map(Curve::label).toList();
    boolean atEnds = EndLabels.fit(labels, PLOT_HEIGHT);
    Legend legend = new Legend(atEnds ? List.of() : Legend.lines(labels));
    double bottom = TOP + PLOT_HEIGHT;
    Svg svg = Svg.of(this, id, Svg.WIDTH, bottom + BELOW + legend.height());
    Scale ys =
        Scale.fitting(alike.stream().flatMapToDouble(PercentileChart::latencies), bottom, TOP, 8);
    double left = Axes.widthOf(ys, Unit.MS);
    double right = Svg.WIDTH - (atEnds ? EndLabels.width(labels) : 16);
    Frame frame = new Frame(left, TOP, right, bottom);
    Scale xs = percentiles(alike, frame);
    Axes axes = new Axes(svg, frame);
    axes.left(ys, Unit.MS, ys.logarithmic() ? "response time (log)" : "response time");
    axes.bottom(xs, x -> percent(percentileAt(x)), "percentile of requests");
    for (int i = 0; i < curves.size(); i++) {
      draw(svg, curves.get(i), LineStyle.of(i), xs, ys);
    }
    for (Target target : targets) {
      double y = ys.at(target.at().ms());
      TargetLine.draw(svg, target.label(), frame, y, xs.at(target.at().x()));
    }
    if (atEnds) {
      EndLabels.draw(svg, frame, ends(xs, ys));
    }
    legend.draw(svg, bottom + BELOW);
    return svg.finish();
  }

  private DoubleStream latencies() {
    return Stream.concat(
            curves.stream().flatMap(curve -> curve.points().stream()),
            targets.stream().map(Target::at))
        .mapToDouble(At::ms);
  }

  private static Scale percentiles(List<PercentileChart> charts, Frame frame) {
    double high =
        charts.stream()
            .flatMap(chart -> chart.curves.stream())
            .flatMap(curve -> curve.points().stream())
            .mapToDouble(At::x)
            .max()
            .orElse(0);
    double end = Math.max(high, 1);
    List<Double> ticks =
        DoubleStream.of(MARKS)
            .map(mark -> new At(mark, 0).x())
            .filter(x -> x <= end + 1e-9)
            .boxed()
            .toList();
    return new Scale(false, 0, end, frame.left(), frame.right(), ticks);
  }

  private static double percentileAt(double x) {
    return 100 * (1 - Math.pow(10, -x));
  }

  private static void draw(Svg svg, Curve curve, LineStyle style, Scale xs, Scale ys) {
    List<Point> points = curve.points().stream().map(At::point).toList();
    String path = LinePath.of(points, xs, ys);
    if (path.isEmpty()) {
      return;
    }
    svg.group().ink(style.ink());
    svg.path(path).stroked(2).attr("stroke-linejoin", "round").attr("stroke-linecap", "round");
    svg.dashed(style.dash()).end();
    for (At at : marked(curve)) {
      if (ys.has(at.ms())) {
        svg.path(style.marker().path(xs.at(at.x()), ys.at(at.ms()), 3.5))
            .endWithTip(curve.label() + ": " + text(at));
      }
    }
    svg.end();
  }

  private List<EndLabels.End> ends(Scale xs, Scale ys) {
    List<EndLabels.End> ends = new ArrayList<>();
    for (int i = 0; i < curves.size(); i++) {
      Curve curve = curves.get(i);
      LineStyle style = LineStyle.of(i);
      marked(curve).stream()
          .filter(at -> ys.has(at.ms()))
          .reduce((a, b) -> b)
          .map(at -> new EndLabels.End(curve.label(), style, xs.at(at.x()), ys.at(at.ms())))
          .ifPresent(ends::add);
    }
    return ends;
  }
}
