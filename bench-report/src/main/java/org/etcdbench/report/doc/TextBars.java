package org.etcdbench.report.doc;

import java.util.List;

/** A bar chart of characters, for formats without pictures. */
public final class TextBars {
  private static final int LONGEST_BAR_CHARS = 36;

  private TextBars() {}

  /**
   * One line of the chart.
   *
   * @param value at least 0
   * @param figure follows the bar
   */
  public record Bar(String label, double value, String figure) {}

  /** Draws the bars on one scale, which starts at 0. */
  public static Block of(String title, List<Bar> bars) {
    int labelChars = bars.stream().mapToInt(bar -> bar.label().length()).max().orElse(0);
    double greatest = bars.stream().mapToDouble(Bar::value).max().orElse(0);
    StringBuilder text = new StringBuilder();
    for (Bar bar : bars) {
      text.append(bar.label())
          .append(" ".repeat(labelChars - bar.label().length() + 2))
          .append(
              "#".repeat((int) Math.max(1, Math.round(LONGEST_BAR_CHARS * bar.value() / greatest))))
          .append(' ')
          .append(bar.figure())
          .append('\n');
    }
    return new Block.Verbatim(title, text.toString());
  }
}
