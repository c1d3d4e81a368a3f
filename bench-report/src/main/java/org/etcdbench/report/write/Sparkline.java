package org.etcdbench.report.write;

import java.util.Arrays;

/** Draws values as a line of block characters with eight heights. */
public final class Sparkline {
  private static final String BARS = "\u2581\u2582\u2583\u2584\u2585\u2586\u2587\u2588";

  /** The minimum range of the scale, as a fraction of the largest value. */
  private static final double MIN_SPAN = 0.1;

  private Sparkline() {}

  /** Draws the last {@code atMost} values, scaled between their minimum and maximum. */
  public static String of(double[] values, int atMost) {
    double[] last = Arrays.copyOfRange(values, Math.max(0, values.length - atMost), values.length);
    double least = Arrays.stream(last).min().orElse(0);
    double greatest = Arrays.stream(last).max().orElse(0);
    // a minimum range keeps 1% noise from filling the whole height
    double span = Math.max(greatest - least, MIN_SPAN * greatest);
    double bottom = (least + greatest - span) / 2;
    StringBuilder text = new StringBuilder();
    for (double value : last) {
      int height = (int) Math.floor((value - bottom) / span * BARS.length());
      text.append(BARS.charAt(Math.max(0, Math.min(height, BARS.length() - 1))));
    }
    return text.toString();
  }
}
