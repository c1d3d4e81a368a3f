package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.digits.Decimals;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Objective.Outcome;
import org.etcdbench.report.summary.Objective.Verdict;

/** Holds figures to the user's own targets. */
final class Objectives {
  private Objectives() {}

  /** What became of a target, for each value of the compared key. */
  static Objective of(Slo slo, Comparison comparison, RowWords words) {
    return new Objective(
        slo,
        comparison.values().stream().map(value -> outcome(slo, value, comparison, words)).toList());
  }

  private static Outcome outcome(Slo slo, String value, Comparison comparison, RowWords words) {
    List<ScenarioResult> rows = new ArrayList<>();
    for (Comparison.Group group : comparison.groups()) {
      group.rows().stream()
          .filter(row -> row.value().equals(value))
          .map(Comparison.Row::result)
          .filter(row -> slo.only().stream().allMatch(row.scenario().operation()::equals))
          .forEach(rows::add);
    }
    Outcome worst = new Outcome(value, Verdict.UNKNOWN, Double.NaN, "");
    boolean allKnown = !rows.isEmpty();
    for (ScenarioResult row : rows) {
      double figure = figure(slo, row);
      // an invalid row can miss a target, but cannot show that it is met
      allKnown &= !Double.isNaN(figure) && row.verdict().valid();
      if (!Double.isNaN(figure)
          && (Double.isNaN(worst.worst())
              || (slo.figure().atMost() ? figure > worst.worst() : figure < worst.worst()))) {
        Verdict verdict = slo.isMetBy(figure) ? Verdict.MET : Verdict.MISSED;
        worst = new Outcome(value, verdict, figure, RowWords.capitalized(words.of(row)));
      }
    }
    return allKnown || worst.verdict() == Verdict.MISSED
        ? worst
        : new Outcome(value, Verdict.UNKNOWN, worst.worst(), worst.test());
  }

  /** In the unit of the target's limit; NaN where too few requests say it. */
  private static double figure(Slo slo, ScenarioResult row) {
    if (!row.measuredAnything()) {
      return Double.NaN;
    }
    if (slo.figure() == Slo.Figure.ERRORS) {
      return 100.0 * row.errors() / row.requests();
    }
    Metric metric = Metrics.byName(slo.figure().metric());
    double value = metric.ifSupported(Measured.of(row));
    return metric.unit() == Metric.Unit.NS ? value / Decimals.NS_PER_MS : value;
  }
}
