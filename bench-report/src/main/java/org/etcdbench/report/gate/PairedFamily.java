package org.etcdbench.report.gate;

import com.google.common.primitives.Doubles;
import java.util.List;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.stats.Holm;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.stats.RunScores;
import org.etcdbench.report.stats.RunsNeeded;

/**
 * Judges metrics whose runs are compared in pairs, by a trimmed t-test on the logarithms of the
 * pairs' ratios with Holm's correction (1979).
 */
record PairedFamily(List<Candidate> candidates) {

  /** Compares the scores by index. There must be at least two on each side. */
  static Candidate candidate(
      GatedRow row, Difference difference, RunScores scores, double tolerance) {
    RatioEstimate estimate =
        RatioEstimate.trimmed(Doubles.toArray(scores.base()), Doubles.toArray(scores.other()));
    // the variation of independent runs that would give the same precision
    double cv = estimate(scores).standardError() * Math.sqrt(estimate.size() / 2.0);
    return new Candidate(
        row,
        new Difference(difference.metric(), difference.base(), difference.other(), estimate, ""),
        estimate,
        scores,
        cv,
        tolerance);
  }

  GatedFigure judge(Candidate candidate) {
    double p =
        Holm.adjusted(
            candidate.estimate().p(), candidates.stream().mapToDouble(one -> one.estimate().p()));
    double alpha = GateRules.ALPHA / candidates.size();
    Decision decision = Decision.on(candidate, p, "too few runs");
    RunsAdvice advice = null;
    if (decision.verdict() == GateVerdict.INCONCLUSIVE) {
      int runs = RunsNeeded.perSide(candidate.cv(), candidate.tolerance(), alpha);
      // the formula ignores an estimate near the tolerance, which more runs resolve too
      advice = runs > candidate.runs() ? new RunsAdvice(runs, false) : null;
    }
    double visible =
        estimate(candidate.scores()).detectable(alpha, RunsNeeded.POWER, 1 + candidate.tolerance());
    return new GatedFigure(
        candidate, p, decision.verdict(), decision.reason(), advice, visible - 1, null);
  }

  private static LogEstimate estimate(RunScores scores) {
    return LogEstimate.trimmed(Doubles.toArray(scores.base()), Doubles.toArray(scores.other()))
        .orElseThrow();
  }
}
