package org.etcdbench.report.internal.doc;

import org.etcdbench.report.chart.Chart;

/**
 * A chart on the HTML page.
 *
 * @param id must be unique on the page
 */
public record Figure(Chart chart, String id) {}
