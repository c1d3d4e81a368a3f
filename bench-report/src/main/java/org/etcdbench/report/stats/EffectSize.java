package org.etcdbench.report.stats;

import java.util.Locale;

/** Describes in words how often one side's runs exceed the other's. */
public final class EffectSize {
  private static final int ALL = 100;
  private static final int EVEN = 50;

  private EffectSize() {}

  /**
   * Returns a phrase such as {@code larger in 96% of pairs}.
   *
   * @param superiority as {@link RatioEstimate#superiority()}, 0..1
   */
  public static String words(double superiority) {
    int percent = percentLarger(superiority);
    if (percent == EVEN) {
      return "larger and smaller equally often";
    }
    return percent > EVEN
        ? String.format(Locale.ROOT, "larger in %d%% of pairs", percent)
        : String.format(Locale.ROOT, "smaller in %d%% of pairs", ALL - percent);
  }

  /**
   * Returns a table cell such as {@code 96% larger} or {@code even}.
   *
   * @param superiority as {@link RatioEstimate#superiority()}, 0..1
   */
  public static String brief(double superiority) {
    int percent = percentLarger(superiority);
    if (percent == EVEN) {
      return "even";
    }
    return percent > EVEN
        ? String.format(Locale.ROOT, "%d%% larger", percent)
        : String.format(Locale.ROOT, "%d%% smaller", ALL - percent);
  }

  private static int percentLarger(double superiority) {
    if (!(superiority >= 0 && superiority <= 1)) {
      throw new IllegalArgumentException("superiority must be 0..1, got: " + superiority);
    }
    return (int) Math.round(ALL * superiority);
  }
}
