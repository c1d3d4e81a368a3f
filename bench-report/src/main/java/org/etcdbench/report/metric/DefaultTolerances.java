package org.etcdbench.report.metric;

/** The fractions by which metrics may degrade, unless the user sets a tolerance. */
public final class DefaultTolerances {
  public static final double USUAL = 0.05;

  /** Peak memory depends on when the garbage collector happens to run. */
  private static final double MEMORY = 0.10;

  private DefaultTolerances() {}

  /** The tolerance of this metric, where {@code usual} applies to those without their own. */
  public static double of(Metric metric, double usual) {
    return metric.unit() == Metric.Unit.BYTES ? MEMORY : usual;
  }
}
