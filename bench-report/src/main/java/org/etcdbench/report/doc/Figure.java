package org.etcdbench.report.doc;

import org.etcdbench.report.chart.Chart;

/**
 * A chart on the HTML page.
 *
 * @param id must be unique on the page
 */
public record Figure(Chart chart, String id, String caption) {
  /** A figure whose caption is the chart's title. */
  public static Figure of(Chart chart, String id) {
    return new Figure(chart, id, chart.title());
  }
}
