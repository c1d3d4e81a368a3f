package org.etcdbench.report.chart;

import java.io.IOException;
import java.util.Optional;

/**
 * An immutable chart that renders as one {@code svg} element. Colors are presentation attributes,
 * which a style sheet can override by class (see {@link Palette}). The title and description are
 * not drawn; they serve screen readers and captions.
 *
 * <p>Tooltips are {@code title} child elements.
 */
public sealed interface Chart
    permits BarChart,
        CurveChart,
        HeatMap,
        IntervalChart,
        PercentileChart,
        RateChart,
        SizeChart,
        SplitBar,
        TimeChart,
        TrendChart {

  /** A short title for captions and screen readers. */
  String title();

  /** A text alternative that describes the data. */
  String description();

  /**
   * Renders the chart as an {@code svg} element.
   *
   * @param id the prefix of all element IDs, unique on the page: a letter, then letters, digits,
   *     {@code _} or {@code -}
   */
  String svg(String id);

  /** Like {@link #svg}, in a layout for phones; empty if the usual one fits them. */
  default Optional<String> narrowSvg(String id) {
    return Optional.empty();
  }

  /** Writes {@link #svg}. */
  default void write(Appendable out, String id) throws IOException {
    out.append(svg(id));
  }
}
