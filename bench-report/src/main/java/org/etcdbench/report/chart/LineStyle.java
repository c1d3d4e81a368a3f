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
}
