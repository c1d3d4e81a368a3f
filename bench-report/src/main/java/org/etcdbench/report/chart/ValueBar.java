package org.etcdbench.report.chart;

import static org.etcdbench.core.util.Units.PERCENT;

/** A decorative inline bar for an adjacent value. Its width is relative, so it fits any screen. */
public final class ValueBar {

  private ValueBar() {}

  /**
   * Returns the bar as an {@code svg} element.
   *
   * @param series the zero-based series index, which selects the color
   * @param share the fraction of the available width, 0..1
   */
  public static String svg(int series, double share) {
    if (!(share >= 0 && share <= 1)) {
      throw new IllegalArgumentException("share must be 0..1, got: " + share);
    }
    Ink ink = LineStyle.of(series).ink();
    return "<svg class=\"bar %s\" color=\"%s\" width=\"%s%%\" height=\"13\" aria-hidden=\"true\">"
            .formatted(ink.cssClass(), ink.onWhite(), Svg.tenths(share * PERCENT))
        + "<rect width=\"100%\" height=\"100%\" fill=\"currentColor\"/></svg>";
  }
}
