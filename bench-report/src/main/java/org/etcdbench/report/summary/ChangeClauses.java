package org.etcdbench.report.summary;

import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;

/** The parts of a sentence about one measured change. */
final class ChangeClauses {
  private ChangeClauses() {}

  /** The factor by which a figure became worse; below 1 for a gain. */
  static double lossFactor(HeadlineChange change) {
    return change.metric().better() == Metric.Better.HIGHER ? 1 / change.ratio() : change.ratio();
  }

  /**
   * Such as {@code with 5 members instead of 3, }. Empty for the second of two results, because the
   * title says which is meant.
   */
  static String side(Comparison comparison, String base, String value) {
    if (comparison.key() instanceof ComparedKey.OfResult) {
      return comparison.values().size() > 2 ? Title.side(comparison.key(), value) + ", " : "";
    }
    return "with " + Title.named(comparison.key(), value) + " instead of " + base + ", ";
  }

  /** Such as {@code writes took 6.3 ms instead of 4.4}. */
  static String figures(HeadlineChange change, String testName) {
    String test = name(testName, change.scenario());
    String subject = "the " + change.metric().title() + " of " + test + " was ";
    if (!isLatency(change)) {
      return subject + amount(change.ratio());
    }
    return (beginsWithTest(change) ? test + " took " : subject)
        + ChangeText.instead(change.other().figure(), change.base().figure());
  }

  /** A name that the user chose keeps its capital letter. */
  static String name(String test, Scenario scenario) {
    return scenario.custom() ? test : RowWords.uncapitalized(test);
  }

  static boolean isLatency(HeadlineChange change) {
    return change.quantity() == HeadlineChange.Quantity.LATENCY_MS
        && !change.metric().equals(Metrics.QPS);
  }

  /** Other tests have names that are no plural, such as those of a mix or of custom code. */
  static boolean beginsWithTest(HeadlineChange change) {
    return change.metric().equals(Metrics.LATENCY_MEAN)
        && !change.scenario().custom()
        && change.scenario().mixed().isEmpty();
  }

  /** Such as {@code 12% lower} or {@code 2.1 times as high}. */
  static String amount(double ratio) {
    return ratio >= ChangeText.MANY_TIMES
        ? ChangeText.times(ratio) + " as high"
        : ChangeText.percent(ratio) + (ratio < 1 ? " lower" : " higher");
  }
}
