package org.etcdbench.report.chart;

import java.util.List;

/**
 * The color, dash pattern and marker of a series.
 *
 * @param dash the {@code stroke-dasharray} value; empty for a solid line
 */
record LineStyle(Ink ink, String dash, Marker marker) {
  private static final List<String> DASHES =
      List.of("", "7 3", "2 2.5", "9 3 2 3", "4 2", "12 3", "1 3", "6 2 1 2 1 2");

  /** Returns the style for a zero-based index. Reused colors get another dash and marker. */
  static LineStyle of(int index) {
    int round = index / Ink.SERIES.size();
    return new LineStyle(
        Ink.SERIES.get(index % Ink.SERIES.size()),
        DASHES.get((index + round) % DASHES.size()),
        Marker.ALL.get((index + 2 * round) % Marker.ALL.size()));
  }

  /** Joins the points, if there are several. */
  void drawLine(Svg svg, List<Point> points, Scale xs, Scale ys) {
    if (points.size() > 1) {
      svg.path(LinePath.of(points, xs, ys)).ink(ink).stroked(1.75).dashed(dash).end();
    }
  }

  /** Draws the range of a value as a vertical line at x, unless it is a single point. */
  void drawRange(Svg svg, double x, double min, double max, Scale ys) {
    if (max > min) {
      svg.path(Svg.vertical(x, ys.at(min), ys.at(max))).ink(ink).stroked(1).end();
    }
  }
}
