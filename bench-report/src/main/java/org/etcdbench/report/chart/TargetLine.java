package org.etcdbench.report.chart;

/** Draws a target as a labeled dashed line. */
final class TargetLine {
  private TargetLine() {}

  /** Draws from the left edge to (x, y), then down to the axis unless x is the right edge. */
  static void draw(Svg svg, String label, Frame frame, double y, double x) {
    String line = Svg.horizontal(frame.left(), y, x);
    String down = x < frame.right() ? "V" + Svg.number(frame.bottom()) : "";
    svg.group().ink(Ink.LABEL);
    svg.path(line + down).stroked(1.25).dashed("6 4").end();
    // above the top line is the title of the axis
    svg.label(frame.left() + 6, y < frame.top() + Svg.FONT ? y + Svg.FONT + 3 : y - 5, label);
    svg.end();
  }
}
