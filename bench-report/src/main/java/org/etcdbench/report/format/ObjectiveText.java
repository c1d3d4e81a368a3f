package org.etcdbench.report.format;

import org.etcdbench.core.internal.Units;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Summary;

/** What became of a user's target, in words. */
final class ObjectiveText {
  private ObjectiveText() {}

  static String word(Objective.Verdict verdict) {
    return switch (verdict) {
      case MET -> "PASS";
      case MISSED -> "FAIL";
      case UNKNOWN -> "UNKNOWN";
    };
  }

  /** Such as {@code put.p99<50ms with 7 members: 90.5 ms (Writes to the leader at 100 clients)}. */
  static String of(Summary summary, Objective objective, Objective.Outcome outcome) {
    boolean sizes = summary.key().ofScenario().filter(ScenarioKey.MEMBERS::equals).isPresent();
    String value =
        sizes
            ? outcome.value() + (outcome.value().equals("1") ? " member" : " members")
            : summary.key().label().replace('_', ' ') + " " + outcome.value();
    String worst =
        outcome.skipped() > 0 ? "no unthrottled test measured it" : "no test measured it";
    if (objective.loadReduced()) {
      worst = "not checked without --saturate";
    } else if (!Double.isNaN(outcome.worst())) {
      worst = amount(objective.slo().figure(), outcome.worst()) + " (" + outcome.test() + ")";
    }
    return objective.slo().text() + " with " + value + ": " + worst;
  }

  private static String amount(Slo.Figure figure, double value) {
    return switch (figure) {
      case QPS -> Units.number(value) + "/s";
      case ERRORS -> Units.number(value) + "%";
      default -> Units.time(value);
    };
  }
}
