package org.etcdbench.report.chart;

/** An outlined box with a light tint, on which text is readable in light and dark themes. */
final class Swatch {
  private static final double TINT = 0.28;

  private Swatch() {}

  /** Starts a box in the given color. The caller must end the element. */
  static Svg draw(Svg svg, Ink ink, double x, double y, double width, double height) {
    return draw(svg, x, y, width, height).ink(ink);
  }

  /** Starts a box in the inherited color. The caller must end the element. */
  static Svg draw(Svg svg, double x, double y, double width, double height) {
    return svg.rect(x, y, width, height).attr("fill-opacity", TINT).attr("stroke", "currentColor");
  }
}
