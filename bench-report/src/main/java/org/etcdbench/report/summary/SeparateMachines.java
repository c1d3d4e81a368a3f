package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.summary.internal.run.CpuBoundRate;

/** Estimates the effect of cluster size if each member had its own machine. */
final class SeparateMachines {
  private static final String BASIS =
      "CPU time per request (\u00b1" + Units.percent(CpuBoundRate.MODEL_ERROR_PCT, 0) + ")";

  private SeparateMachines() {}

  /**
   * Explains an estimate in the headline, or else gives one next to the measured headline; empty if
   * there is no estimate.
   */
  static Optional<String> estimate(KeyFigures keyFigures, List<KeyFigure> headline) {
    if (headline.stream().anyMatch(figure -> figure.source().modeled())) {
      return Optional.of(
          "Members could not be limited, so the headline estimates separate machines from "
              + BASIS
              + ". The table shows what was measured.");
    }
    boolean oneStep =
        headline.stream().map(one -> one.source().row().value()).distinct().count() == 1;
    List<String> parts =
        headline.stream()
            .flatMap(figure -> keyFigures.modeled(figure).stream())
            .map(
                figure ->
                    RowWords.uncapitalized(oneStep ? figure.source().operation() : figure.name())
                        + " "
                        + Units.change(figure.estimate()))
            .toList();
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Estimated change on separate machines, from "
                + BASIS
                + ": "
                + String.join("; ", parts)
                + ".");
  }
}
