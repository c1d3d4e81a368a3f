package org.etcdbench.report.gate;

import java.util.List;
import java.util.Set;

/**
 * Lets a coarse test pass if it shows no sign of a regression, although its interval is too wide to
 * rule one out. Its figures state what it could have detected. Without a precise test beside them,
 * coarse tests get no such allowance.
 *
 * @param rows the coarse tests
 */
record CoarseTests(Set<GatedRow> rows) {

  /** Returns the figures in the same order, with the final verdicts of the coarse tests. */
  List<GatedFigure> judge(List<GatedFigure> figures) {
    if (rows.isEmpty() || figures.stream().allMatch(this::isCoarse)) {
      return figures;
    }
    // a row without figures, such as one watcher of a test, makes no decision
    long tests =
        figures.stream()
            .filter(this::isCoarse)
            .map(figure -> figure.candidate().row())
            .distinct()
            .count();
    double alpha = GateRules.ALPHA / tests;
    return figures.stream()
        .map(figure -> isCoarse(figure) && isOnlyImprecise(figure, alpha) ? passed(figure) : figure)
        .toList();
  }

  private boolean isCoarse(GatedFigure figure) {
    return rows.contains(figure.candidate().row());
  }

  /** An estimate beyond the tolerance is a sign of a regression, and so is a likely slowdown. */
  private static boolean isOnlyImprecise(GatedFigure figure, double alpha) {
    Candidate candidate = figure.candidate();
    return figure.verdict() == GateVerdict.INCONCLUSIVE
        && figure.visible().isPresent()
        && candidate.degradation() <= 1 + candidate.tolerance()
        && (candidate.degradation() <= 1 || candidate.estimate().p() > alpha);
  }

  private static GatedFigure passed(GatedFigure figure) {
    return new GatedFigure(
        figure.candidate(),
        figure.adjustedP(),
        GateVerdict.PASS,
        "no change found (coarse test)",
        null,
        figure.visibleChange(),
        null);
  }
}
