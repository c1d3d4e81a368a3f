package org.etcdbench.report.chart;

import java.util.List;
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

  /** The number of points, cells or rows; 0 if it does not grow with the number of tests. */
  default int markCount() {
    return 0;
  }

  /**
   * Renders the chart as an {@code svg} element.
   *
   * @param id the prefix of all element IDs, unique on the page: a letter, then letters, digits,
   *     {@code _} or {@code -}
   */
  String svg(String id);

  /**
   * Like {@link #svg(String)}, on a scale that also covers the neighbors of the same kind and unit.
   * A kind whose neighbors show unrelated quantities keeps its own scale.
   */
  default String svg(String id, List<Chart> neighbors) {
    return svg(id);
  }

  /** Like {@link #svg(String)}, in a layout for phones; empty if the usual one fits them. */
  default Optional<String> narrowSvg(String id) {
    return Optional.empty();
  }

  /** Like {@link #svg(String, List)}, in a layout for phones; empty if the usual one fits them. */
  default Optional<String> narrowSvg(String id, List<Chart> neighbors) {
    return narrowSvg(id);
  }
}
