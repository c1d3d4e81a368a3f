package org.etcdbench.report.format;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateVerdict;
import org.etcdbench.report.gate.GatedFigure;
import org.etcdbench.report.stats.RatioEstimate.Design;

/** What a decision rests on and how sure that makes it, in words. */
final class GateSureness {
  private static final double PERCENT = 100;

  private GateSureness() {}

  /** What the result was held against. */
  static String baseline(GateReport report) {
    List<String> all = report.baselines();
    return all.size() == 1 ? all.get(0) : all.size() + " results since " + all.get(0);
  }

  /** How sure a regression is; errors are counted, not estimated. */
  static String ofFound(GateReport report) {
    return report.count(GateVerdict.REGRESSION) == 0
        ? ""
        : ofResults(report) ? " (99% confidence)" : " (95% confidence)";
  }

  /** The risk that anything is found that is none, in either direction. */
  static double alpha(GateReport report) {
    return report.figures().stream()
        .mapToDouble(figure -> figure.candidate().alpha())
        .findFirst()
        .orElse(0);
  }

  /** A sentence about the smallest regression that could have been detected; may be empty. */
  static String ofUnseen(GateReport report) {
    DoubleSummaryStatistics visible =
        report.figures().stream()
            .flatMap(figure -> figure.visible().stream())
            .mapToDouble(change -> change)
            .summaryStatistics();
    if (visible.getCount() < report.figures().size() || visible.getCount() == 0) {
      return report.advice().isPresent() ? "There is too little data to detect a regression." : "";
    }
    String least = percent(visible.getMin());
    String most = percent(visible.getMax());
    return "The smallest detectable regression is "
        + (least.equals(most) ? most : least + " to " + most)
        + ".";
  }

  /** What a figure that is inconclusive would have shown; empty where it is not known. */
  static String brackets(GatedFigure figure) {
    return figure.verdict() == GateVerdict.INCONCLUSIVE
        ? figure.visible().map(change -> " (can detect " + percent(change) + ")").orElse("")
        : "";
  }

  /** What the words above mean; empty where they were not used. */
  static Optional<String> note(GateReport report) {
    return report.figures().stream().anyMatch(figure -> figure.visible().isPresent())
        ? Optional.of(
            "A regression counts as detectable if the gate has an 80% chance of finding it. Sizes are factors: 7% means latency x 1.07 or throughput / 1.07.")
        : Optional.empty();
  }

  /** What the column of pairs has. */
  static String pairs(GateReport report) {
    return ofResults(report)
        ? "Each result counts as one sample, regardless of its number of runs. The pairwise column compares this result with each earlier result and shows how often its value is larger or smaller."
        : "The pairwise column compares each new run with each baseline run and shows how often the new value is larger or smaller.";
  }

  /** Whether results were the draws, not the runs within them. */
  static boolean ofResults(GateReport report) {
    return report.figures().stream()
        .anyMatch(figure -> figure.candidate().estimate().design() == Design.RESULTS);
  }

  /** More digits would promise what nobody knows. */
  private static String percent(double change) {
    return String.format(Locale.ROOT, change < 0.1 ? "%.1f%%" : "%.0f%%", change * PERCENT);
  }
}
