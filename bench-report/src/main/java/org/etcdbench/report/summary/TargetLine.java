package org.etcdbench.report.summary;

import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.ValueLabels;

/**
 * The words for one outcome of a target.
 *
 * @param name the target and the compared value, which are the same in every run of a profile
 * @param figure the worst figure, and how many tests were skipped
 * @param test the test with that figure; empty if there is none
 */
public record TargetLine(Objective.Verdict verdict, String name, String figure, String test) {

  static TargetLine of(Targets all, Objective target, Objective.Outcome outcome) {
    // the targets of a storage result are checked by database instead
    String value =
        all.values().contains(outcome.value())
            ? ValueLabels.value(all.key(), outcome.value())
            : outcome.value();
    // after the count, a bare name would read as that of a skipped test
    boolean ambiguous = outcome.skipped() > 0 && !Double.isNaN(outcome.worst());
    return new TargetLine(
        outcome.verdict(),
        target.slo().text() + (outcome.value().isEmpty() ? "" : " with " + value),
        worstValue(target, outcome)
            + (outcome.skipped() > 0
                ? ", " + Units.count(outcome.skipped(), "test") + " skipped"
                : ""),
        (ambiguous ? "worst checked: " : "") + outcome.test());
  }

  private static String worstValue(Objective target, Objective.Outcome outcome) {
    if (target.loadReduced()) {
      return "not checked without --saturate";
    }
    if (Double.isNaN(outcome.worst())) {
      return outcome.skipped() > 0 ? "not checked" : "no test measured it";
    }
    return switch (target.slo().figure()) {
      case QPS -> Units.number(outcome.worst()) + "/s";
      case ERRORS -> Units.percent(outcome.worst(), outcome.worst() == 0 ? 0 : 2);
      default -> Double.isInfinite(outcome.worst()) ? "unbounded" : Units.time(outcome.worst());
    };
  }
}
