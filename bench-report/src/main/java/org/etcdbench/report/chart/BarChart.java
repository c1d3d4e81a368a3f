package org.etcdbench.report.chart;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * A grouped horizontal bar chart that starts at 0, with labels and confidence intervals.
 *
 * @param groups from top to bottom; may be empty
 */
public record BarChart(String title, Unit unit, List<Group> groups) implements Chart {
  private static final double TOP = 4;
  private static final double BAR = 13;
  private static final double STEP = 18;
  private static final double BETWEEN = 12;
  private static final double BELOW = 24;
  private static final double MAX_GROUP = 200;
  private static final double MAX_NAME = 110;
  private static final double GAP = 12;

  /** A labeled group of bars. */
  public record Group(String label, List<Bar> bars) {
    public Group {
      bars = List.copyOf(bars);
    }

    private double height() {
      return Math.max(bars.size() * STEP, 2 * STEP);
    }
  }

  /**
   * One bar.
   *
   * @param series the label, which also selects the color
   * @param value at least 0; NaN draws a dash instead of a bar
   * @param interval the confidence interval; null if unknown
   */
  public record Bar(String series, double value, @Nullable Interval interval) {
    public Bar {
      boolean some = value >= 0 && Double.isFinite(value);
      if (!some && !Double.isNaN(value)) {
        throw new IllegalArgumentException("value must be at least 0 or NaN, got: " + value);
      }
    }
  }

  public BarChart {
    groups = List.copyOf(groups);
  }

  @Override
  public String description() {
    return groups.isEmpty()
        ? "No data."
        : groups.stream().map(this::sentence).collect(Collectors.joining(" "));
  }

  private String sentence(Group group) {
    return group.bars().stream()
        .map(this::text)
        .collect(Collectors.joining("; ", group.label() + ": ", "."));
  }

  private String text(Bar bar) {
    Interval interval = bar.interval();
    String text = bar.series() + " " + unit.text(bar.value());
    return interval == null
        ? text
        : "%s (%s to %s)".formatted(text, unit.text(interval.low()), unit.text(interval.high()));
  }

  @Override
  public String svg(String id) {
    return render(id, false);
  }

  /** Each group's label is above its bars. */
  @Override
  public Optional<String> narrowSvg(String id) {
    return Optional.of(render(id, true));
  }

  private String render(String id, boolean narrow) {
    double width = narrow ? Svg.NARROW : Svg.WIDE;
    double labelHeight = narrow ? STEP : 0;
    List<String> series = bars().stream().map(Bar::series).distinct().toList();
    double groupWidth = narrow ? 0 : widest(groups.stream().map(Group::label).toList(), MAX_GROUP);
    double nameWidth = widest(series, MAX_NAME);
    List<String> values = bars().stream().map(bar -> unit.text(bar.value())).toList();
    double valueWidth = TextWidth.widest(values, Svg.FONT) + GAP;
    double height = groups.stream().mapToDouble(Group::height).sum();
    double bottom = TOP + Math.max(STEP, height + (BETWEEN + labelHeight) * groups.size());
    Frame frame = new Frame(groupWidth + nameWidth + 2 * GAP, TOP, width - valueWidth, bottom);
    Svg svg = Svg.of(this, id, width, bottom + BELOW);
    Scale scale = scale(bars(), frame);
    new Axes(svg, frame).bottom(scale, unit.ticks(scale));
    double y = TOP + BETWEEN / 2;
    for (Group group : groups) {
      y += labelHeight;
      if (narrow) {
        svg.label(0, y - 4, TextWidth.cut(group.label(), width, Svg.FONT));
      } else {
        RowLabel.draw(svg, group.label(), y + group.height() / 2, groupWidth);
      }
      double first = y + (group.height() - group.bars().size() * STEP) / 2;
      for (int i = 0; i < group.bars().size(); i++) {
        Bar bar = group.bars().get(i);
        Ink ink = LineStyle.of(series.indexOf(bar.series())).ink();
        draw(svg, bar, ink, first + (i + 0.5) * STEP, frame, scale);
      }
      y += group.height() + BETWEEN;
    }
    return svg.finish();
  }

  private List<Bar> bars() {
    return groups.stream().flatMap(group -> group.bars().stream()).toList();
  }

  private static double widest(List<String> texts, double most) {
    return Math.min(most, TextWidth.widest(texts, Svg.FONT));
  }

  private static Scale scale(List<Bar> bars, Frame frame) {
    DoubleStream ends = bars.stream().mapToDouble(BarChart::end);
    int most = (int) Math.max(3, frame.width() / 70);
    return Scale.fromZero(ends, frame.left(), frame.right(), most);
  }

  private static double end(Bar bar) {
    Interval interval = bar.interval();
    return interval == null ? bar.value() : Math.max(bar.value(), interval.high());
  }

  private void draw(Svg svg, Bar bar, Ink ink, double y, Frame frame, Scale scale) {
    double nameRoom = MAX_NAME;
    svg.labelBefore(frame.left() - 6, y + 4, TextWidth.cut(bar.series(), nameRoom, Svg.FONT));
    double right = frame.left();
    if (!Double.isNaN(bar.value())) {
      double end = scale.at(bar.value());
      svg.group().ink(ink);
      svg.swatch(frame.left(), y - BAR / 2, end - frame.left(), BAR).endWithTip(text(bar));
      right = Math.max(end, whisker(svg, bar, y, scale));
      svg.end();
    }
    svg.label(right + 6, y + 4, unit.text(bar.value()));
  }

  /** Draws the error bar and returns the x of its right end. */
  private static double whisker(Svg svg, Bar bar, double y, Scale scale) {
    Interval interval = bar.interval();
    if (interval == null) {
      return scale.from();
    }
    double from = scale.at(interval.low());
    double to = scale.at(interval.high());
    String cap = "M%s %sv8";
    String line = Svg.horizontal(from, y, to);
    String caps =
        cap.formatted(Svg.number(from), Svg.number(y - 4))
            + cap.formatted(Svg.number(to), Svg.number(y - 4));
    svg.path(line + caps).stroked(2).end();
    return to;
  }
}
