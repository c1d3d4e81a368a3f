package org.etcdbench.report.chart;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.util.Median;

/** A decorative inline sparkline. The adjacent text must convey the same information. */
public final class Spark {
  /** The y range covers at least this fraction around the median, so that noise looks flat. */
  private static final double EVEN = 0.15;

  private static final double HEIGHT = 20;
  private static final double EDGE = 1;

  private Spark() {}

  /**
   * The line as an {@code svg} element.
   *
   * @param values at least one, all finite
   */
  public static String svg(double[] values) {
    double middle = Median.upper(values);
    double low = Math.min(Arrays.stream(values).min().orElseThrow(), middle * (1 - EVEN));
    double high = Math.max(Arrays.stream(values).max().orElseThrow(), middle * (1 + EVEN));
    double unit = high > low ? (HEIGHT - 2 * EDGE) / (high - low) : 0;
    String points =
        IntStream.range(0, values.length)
            .mapToObj(i -> i + "," + Svg.tenths(HEIGHT - EDGE - (values[i] - low) * unit))
            .collect(Collectors.joining(" "));
    Ink ink = Ink.SERIES.get(0);
    return String.format(
        Locale.ROOT,
        "<svg class=\"spark %s\" color=\"%s\" width=\"55%%\" height=\"18\" viewBox=\"0 0 %d %.0f\""
            + " preserveAspectRatio=\"none\" aria-hidden=\"true\"><polyline points=\"%s\""
            + " fill=\"none\" stroke=\"currentColor\" stroke-width=\"1.6\""
            + " vector-effect=\"non-scaling-stroke\"/></svg>",
        ink.cssClass(),
        ink.onWhite(),
        Math.max(1, values.length - 1),
        HEIGHT,
        points);
  }
}
