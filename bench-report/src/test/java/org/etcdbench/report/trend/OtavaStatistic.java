package org.etcdbench.report.trend;

/**
 * The significance test behind Apache Otava's test vectors. It uses raw values, and divides the
 * variance by n where the t-test expects n − 1.
 */
record OtavaStatistic(int degreesLost) implements Significance {

  static final OtavaStatistic ORIGINAL = new OtavaStatistic(0);

  /** Divides the variance by n − 1. */
  static final OtavaStatistic CORRECTED = new OtavaStatistic(1);

  @Override
  public Shift compare(double[] series, int from, int at, int to) {
    double before = StudentT.mean(series, from, at);
    double after = StudentT.mean(series, at, to);
    double squares = squares(series, from, at) + squares(series, at, to);
    double pValue = StudentT.pValue(at - from, to - at, after - before, squares);
    return new Shift(pValue, after / before);
  }

  private double squares(double[] series, int from, int to) {
    int n = to - from;
    double squares = StudentT.squares(series, from, to, StudentT.mean(series, from, to));
    return n == 1 ? 0 : squares * (n - 1) / (n - degreesLost);
  }
}
