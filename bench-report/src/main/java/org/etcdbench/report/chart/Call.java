package org.etcdbench.report.chart;

import org.etcdbench.report.util.ChangeFormat;
import org.jspecify.annotations.Nullable;

/** The verdict of a comparison, shown as a word, a marker and a color. */
public enum Call {
  BETTER("better", Ink.BETTER, Marker.TRIANGLE),
  WORSE("worse", Ink.WORSE, Marker.DOWN),
  /** Worse, but a user accepted it. */
  ACCEPTED("accepted", Ink.UNSURE, Marker.DOWN),
  /** Any difference was shown to be negligible. */
  SAME("same", Ink.UNSURE, Marker.SQUARE),
  /** The interval is too wide for a verdict. */
  UNSURE(ChangeFormat.MEANING, Ink.UNSURE, null),
  /** There are too few runs to compute an interval. */
  TOO_FEW_RUNS("too few runs", Ink.UNSURE, Marker.CIRCLE);

  private final String word;
  private final Ink ink;
  private final @Nullable Marker marker;

  Call(String word, Ink ink, @Nullable Marker marker) {
    this.word = word;
    this.ink = ink;
    this.marker = marker;
  }

  public String word() {
    return word;
  }

  Ink ink() {
    return ink;
  }

  LineStyle style() {
    return new LineStyle(ink, "", marker == null ? Marker.BAR : marker);
  }

  /** Draws the verdict's marker centered at (x, y). */
  void drawSign(Svg svg, double x, double y) {
    svg.group().ink(ink);
    if (this == TOO_FEW_RUNS) {
      svg.path(Marker.CIRCLE.path(x, y, 3.5)).stroked(1.5).end();
    } else if (marker == null) {
      svg.labelAround(x, y + 4, ChangeFormat.MARK);
    } else {
      svg.path(marker.path(x, y, 4)).end();
    }
    svg.end();
  }
}
