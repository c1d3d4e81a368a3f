package org.etcdbench.report.chart;

import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws axes: grid lines, ticks with their labels, and a title. */
final class Axes {
  private static final double GAP = 6;
  private static final double MIDDLE = 4;

  private final Svg svg;
  private final Frame frame;

  Axes(Svg svg, Frame frame) {
    this.svg = svg;
    this.frame = frame;
  }

  /** Draws the y axis with horizontal grid lines, tick labels and a title above. */
  void left(Scale scale, Unit unit, String title) {
    left(scale, unit, title, frame.top() - 10);
  }

  /** Draws the y axis with its title at {@code titleY}. */
  void left(Scale scale, Unit unit, String title, double titleY) {
    DoubleFunction<String> label = unit.ticks(scale);
    List<Double> ticks = scale.ticks();
    grid(ticks.stream().map(tick -> Svg.horizontal(frame.left(), scale.at(tick), frame.right())));
    texts();
    for (double tick : ticks) {
      svg.labelBefore(frame.left() - GAP, scale.at(tick) + MIDDLE, label.apply(tick));
    }
    svg.end();
    svg.textAt(0, titleY).attr("font-weight", "600").text(title).end();
  }

  /** Draws the x axis with vertical grid lines, tick labels and a title below. */
  void bottom(Scale scale, DoubleFunction<String> label, String title) {
    bottom(scale, label);
    title(title);
  }

  /** Draws the x axis without a title. */
  void bottom(Scale scale, DoubleFunction<String> label) {
    verticals(scale);
    base();
    labels(scale, label);
  }

  /** Draws the x axis labels, skipping any that would overlap. */
  void labels(Scale scale, DoubleFunction<String> label) {
    texts();
    double end = Double.NEGATIVE_INFINITY;
    for (double tick : scale.ticks()) {
      String text = label.apply(tick);
      double half = TextWidth.of(text, Svg.SMALL_FONT) / 2;
      double x = scale.at(tick);
      if (x - half > end + GAP) {
        svg.labelAround(x, frame.bottom() + 16, text);
        end = x + half;
      }
    }
    svg.end();
  }

  void title(String title) {
    double x = (frame.left() + frame.right()) / 2;
    svg.textAt(x, frame.bottom() + 33).attr("text-anchor", "middle");
    svg.attr("font-size", Svg.SMALL_FONT).ink(Ink.MUTED).text(title).end();
  }

  /** Draws a vertical grid line at each tick. */
  void verticals(Scale scale) {
    grid(scale.ticks().stream().map(t -> Svg.vertical(scale.at(t), frame.top(), frame.bottom())));
  }

  /** Draws the baseline. */
  void base() {
    svg.path(Svg.horizontal(frame.left(), frame.bottom(), frame.right()))
        .ink(Ink.AXIS)
        .stroked(1)
        .end();
  }

  /** Draws grid lines, given the path data of each. */
  void grid(Stream<String> paths) {
    String lines = paths.collect(Collectors.joining());
    if (!lines.isEmpty()) {
      svg.path(lines).ink(Ink.GRID).stroked(1).end();
    }
  }

  private void texts() {
    svg.group().ink(Ink.MUTED).attr("font-size", Svg.SMALL_FONT);
  }

  /** Returns the width needed for the y axis labels. */
  static double widthOf(Scale scale, Unit unit) {
    DoubleFunction<String> label = unit.ticks(scale);
    List<String> texts = scale.ticks().stream().map(label::apply).toList();
    return TextWidth.widest(texts, Svg.SMALL_FONT) + GAP;
  }
}
