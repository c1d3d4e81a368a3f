package org.etcdbench.report.chart;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A forest plot of ratios and their intervals, on a logarithmic axis centered on 1.
 *
 * @param tolerancePct the half-width of the shaded tolerance band, in percent; 0 for none
 * @param rows from top to bottom; may be empty
 */
public record IntervalChart(String title, double tolerancePct, List<Row> rows) implements Chart {
  private static final double TOP = 8;
  private static final double ROW = 28;
  private static final double ROW_OF_TWO_LINES = 34;
  private static final double STACKED_ROW = 58;
  private static final double BELOW = 24;
  private static final double MAX_LABEL = 220;
  private static final double GAP = 14;
  private static final double SIGN = 18;
  private static final double MIN_SPAN = 1.1;

  /** Intervals widen the axis only up to this factor; clipped ones end in an arrow. */
  private static final double SPAN_OF_INTERVALS = 16;

  private static final double MAX_SPAN = 1e6;

  /**
   * One comparison.
   *
   * @param ratio above 0; NaN if unknown
   * @param interval the confidence interval; null if unknown
   * @param verdict the words beside the call's marker
   */
  public record Row(
      String label, double ratio, @Nullable Interval interval, Call call, String verdict) {
    public Row {
      boolean positive = ratio > 0 && Double.isFinite(ratio);
      if (!Double.isNaN(ratio) && !positive) {
        throw new IllegalArgumentException("ratio must be above 0 or NaN, got: " + ratio);
      }
      if (interval != null && interval.low() < 0) {
        throw new IllegalArgumentException("interval must not be below 0, got: " + interval);
      }
    }

    private String figures() {
      if (Double.isNaN(ratio)) {
        return "no ratio";
      }
      return interval == null ? Ratios.text(ratio) : Ratios.text(ratio, interval);
    }

    private String sentence() {
      return label + ": " + figures() + ", " + verdict;
    }
  }

  public IntervalChart {
    if (!(tolerancePct >= 0 && tolerancePct < 100)) {
      throw new IllegalArgumentException("tolerancePct must be 0..100, got: " + tolerancePct);
    }
    rows = List.copyOf(rows);
  }

  @Override
  public int markCount() {
    return rows.size();
  }

  @Override
  public String description() {
    return rows.isEmpty()
        ? "There is nothing to compare."
        : rows.stream().map(Row::sentence).collect(Collectors.joining(". ", "", "."));
  }

  @Override
  public String svg(String id) {
    return svg(id, List.of());
  }

  @Override
  public String svg(String id, List<Chart> neighbors) {
    List<Row> all = rowsOfAll(neighbors);
    double labels = TextWidth.widest(all.stream().map(Row::label).toList(), Svg.FONT);
    double left = Math.min(labels, MAX_LABEL) + 16;
    double words = Svg.WIDE - SIGN - widest(all, Row::verdict);
    double right = words - 3 * GAP - widest(all, Row::figures);
    boolean twoLines = labels > MAX_LABEL;
    double height = twoLines ? ROW_OF_TWO_LINES : ROW;
    double bottom = TOP + Math.max(1, rows.size()) * height;
    Frame frame = new Frame(left, TOP, right, bottom);
    Svg svg = Svg.of(this, id, Svg.WIDE, bottom + BELOW);
    Scale scale = scale(all, frame);
    Axes axes = new Axes(svg, frame);
    axes.grid(
        IntStream.range(1, rows.size())
            .mapToObj(i -> Svg.horizontal(0, TOP + i * height, Svg.WIDE)));
    tolerance(svg, frame, scale);
    axes.bottom(scale, Ratios::text);
    svg.path(Svg.vertical(scale.at(1), TOP, bottom)).ink(Ink.AXIS).stroked(1.5).end();
    for (int i = 0; i < rows.size(); i++) {
      draw(svg, rows.get(i), TOP + (i + 0.5) * height, frame, scale, words);
    }
    return svg.finish();
  }

  @Override
  public Optional<String> narrowSvg(String id) {
    return narrowSvg(id, List.of());
  }

  /** Each row's label, figures and interval are below one another. */
  @Override
  public Optional<String> narrowSvg(String id, List<Chart> neighbors) {
    double bottom = Math.max(1, rows.size()) * STACKED_ROW;
    Frame frame = new Frame(SIGN, 0, Svg.NARROW - SIGN, bottom);
    Svg svg = Svg.of(this, id, Svg.NARROW, bottom + BELOW);
    Scale scale = scale(rowsOfAll(neighbors), frame);
    Axes axes = new Axes(svg, frame);
    axes.grid(
        IntStream.range(1, rows.size())
            .mapToObj(i -> Svg.horizontal(0, i * STACKED_ROW, Svg.NARROW)));
    axes.base();
    axes.labels(scale, Ratios::text);
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      double top = i * STACKED_ROW;
      svg.label(0, top + 15, TextWidth.cut(row.label(), Svg.NARROW, Svg.FONT));
      svg.textAt(0, top + 31).ink(Ink.MUTED).text(row.figures() + ", " + row.verdict()).end();
      svg.path(Svg.vertical(scale.at(1), top + 36, top + STACKED_ROW))
          .ink(Ink.AXIS)
          .stroked(1.5)
          .end();
      plot(svg, row, top + 47, scale);
    }
    return Optional.of(svg.finish());
  }

  private List<Row> rowsOfAll(List<Chart> neighbors) {
    return Neighbors.alike(IntervalChart.class, this, neighbors)
        .flatMap(chart -> chart.rows.stream())
        .toList();
  }

  private static double widest(List<Row> rows, Function<Row, String> text) {
    return TextWidth.widest(rows.stream().map(text).toList(), Svg.FONT);
  }

  private Scale scale(List<Row> all, Frame frame) {
    double estimates = span(all.stream().mapToDouble(Row::ratio)) * 1.1;
    double intervals =
        span(
            all.stream()
                .map(Row::interval)
                .filter(interval -> interval != null)
                .flatMapToDouble(i -> DoubleStream.of(i.low(), i.high())));
    double tolerated = Math.pow(1 / (1 - tolerancePct / 100), 1.5);
    double wanted = Math.max(estimates, Math.min(intervals * 1.05, SPAN_OF_INTERVALS));
    double span = Math.min(Math.max(Math.max(wanted, tolerated), MIN_SPAN), MAX_SPAN);
    int most = (int) Math.max(3, Math.min(9, frame.width() / 44));
    List<Double> ticks = Ticks.ratio(1 / span, span, most);
    return new Scale(true, 1 / span, span, frame.left(), frame.right(), ticks);
  }

  /** Returns the largest factor by which a ratio differs from 1. */
  private static double span(DoubleStream ratios) {
    return ratios
        .filter(r -> Double.isFinite(r))
        .map(r -> r <= 0 ? MAX_SPAN : Math.max(r, 1 / r))
        .max()
        .orElse(1);
  }

  private void tolerance(Svg svg, Frame frame, Scale scale) {
    if (tolerancePct > 0) {
      double from = scale.at(1 - tolerancePct / 100);
      double to = scale.at(1 + tolerancePct / 100);
      svg.rect(from, frame.top(), to - from, frame.bottom() - frame.top());
      svg.ink(Ink.BAND).attr("fill-opacity", 0.22);
      svg.endWithTip("within the tolerance of " + Unit.PERCENT.tick(tolerancePct));
    }
  }

  private void draw(Svg svg, Row row, double y, Frame frame, Scale scale, double words) {
    RowLabel.draw(svg, row.label(), y, frame.left() - 16);
    plot(svg, row, y, scale);
    svg.label(frame.right() + GAP, y + 4, row.figures());
    row.call().drawSign(svg, words + SIGN / 2, y);
    svg.label(words + SIGN, y + 4, row.verdict());
  }

  private static void plot(Svg svg, Row row, double y, Scale scale) {
    if (!Double.isNaN(row.ratio())) {
      svg.group().ink(row.call().ink());
      Interval interval = row.interval();
      if (interval == null) {
        svg.path(Marker.CIRCLE.path(scale.at(row.ratio()), y, 4.5)).stroked(1.5);
        svg.dashed("2 1.5").endWithTip(row.sentence());
      } else {
        whisker(svg, interval, y, scale);
        svg.path(Marker.CIRCLE.path(scale.at(row.ratio()), y, 4.5)).endWithTip(row.sentence());
      }
      svg.end();
    }
  }

  /** Draws an error bar, with an arrow at any end that exceeds the axis. */
  private static void whisker(Svg svg, Interval interval, double y, Scale scale) {
    double from = scale.at(interval.low());
    double to = scale.at(interval.high());
    String low =
        interval.low() < scale.low()
            ? "M%s %sl-5 4l5 4".formatted(Svg.number(from + 5), Svg.number(y - 4))
            : "M%s %sv10".formatted(Svg.number(from), Svg.number(y - 5));
    String high =
        interval.high() > scale.high()
            ? "M%s %sl5 4l-5 4".formatted(Svg.number(to - 5), Svg.number(y - 4))
            : "M%s %sv10".formatted(Svg.number(to), Svg.number(y - 5));
    String line = Svg.horizontal(from, y, to);
    svg.path(line + low + high).stroked(2).end();
  }
}
