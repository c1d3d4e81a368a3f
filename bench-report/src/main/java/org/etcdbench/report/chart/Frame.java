package org.etcdbench.report.chart;

/** The plot area, in pixels; y increases downward. */
record Frame(double left, double top, double right, double bottom) {

  double width() {
    return right - left;
  }
}
