package org.etcdbench.report.summary;

import org.etcdbench.report.compare.InvocationError;
import org.etcdbench.report.metric.Metric;

/** The change of one test between two cluster sizes, in each of two results. */
public record ChangePair(HeadlineChange subject, HeadlineChange reference) {
  private static final double Z_95 = 1.96;

  /** The margin of a logarithmic change between two single runs, each its own invocation. */
  private static final double SINGLE_RUN_MARGIN =
      Z_95 * Math.sqrt(2) * InvocationError.LOG_DEVIATION;

  /** How the subject's change compares with the reference's. */
  public enum Decision {
    BETTER,
    WORSE,
    /** The changes differ by no more than their margins allow. */
    UNCLEAR
  }

  public Decision decision() {
    double difference = Math.log(subject.ratio() / reference.ratio());
    double margin = Math.hypot(margin(subject, difference < 0), margin(reference, difference > 0));
    if (Math.abs(difference) <= margin) {
      return Decision.UNCLEAR;
    }
    return difference > 0 == (subject.metric().better() == Metric.Better.HIGHER)
        ? Decision.BETTER
        : Decision.WORSE;
  }

  /** The logarithmic distance from a ratio to one end of its interval. */
  private static double margin(HeadlineChange change, boolean upwards) {
    return change
        .interval()
        .map(ends -> Math.abs(Math.log((upwards ? ends.high() : ends.low()) / change.ratio())))
        .orElse(SINGLE_RUN_MARGIN);
  }

  /** Whether the subject changed significantly more than the reference, or the other way. */
  boolean exceedsReference() {
    return decision() != Decision.UNCLEAR
        && subject.ratio() < 1 == subject.ratio() < reference.ratio();
  }
}
