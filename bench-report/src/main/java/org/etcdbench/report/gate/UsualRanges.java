package org.etcdbench.report.gate;

import java.util.Collections;
import java.util.List;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.RunScores;

/** Compares a figure with the range of the earlier results. This never changes a verdict. */
final class UsualRanges {
  private UsualRanges() {}

  /**
   * Whether a figure is worse than both its tolerance and every result of the baseline. The figure
   * over all runs and its robust estimate can disagree, so either is enough.
   */
  static boolean exceeded(GatedFigure figure) {
    Candidate candidate = figure.candidate();
    Difference pooled = candidate.difference();
    RunScores robust = candidate.scores();
    return figure
        .usual()
        .filter(
            usual ->
                exceeds(
                        candidate,
                        pooled.other() / pooled.base(),
                        pooled.other(),
                        List.of(usual.low(), usual.high()))
                    || exceeds(
                        candidate,
                        candidate.estimate().ratio(),
                        robust.other().get(0),
                        robust.base()))
        .isPresent();
  }

  private static boolean exceeds(
      Candidate candidate, double ratio, double value, List<Double> earlier) {
    return candidate.difference().metric().better() == Metric.Better.HIGHER
        ? ratio < candidate.ratioLimit() && value < Collections.min(earlier)
        : ratio > candidate.ratioLimit() && value > Collections.max(earlier);
  }

  /** The factor by which a figure lies outside its range; at most 1 within it. */
  static double distance(GatedFigure figure) {
    Interval usual = figure.usual().orElseThrow();
    double value = figure.candidate().difference().other();
    return Math.max(value / usual.high(), usual.low() / value);
  }

  /** Such as {@code 2.012 to 2.497 ms}; empty if the figure has no range. */
  static String text(GatedFigure figure) {
    Metric.Unit unit = figure.candidate().difference().metric().unit();
    return figure.usual().map(usual -> text(unit, usual)).orElse("");
  }

  private static String text(Metric.Unit unit, Interval usual) {
    String low = unit.number(usual.low());
    return (low.equals(unit.number(usual.high())) ? "" : low + " to ") + unit.format(usual.high());
  }

  /** The figure and its range. */
  static String sentence(GatedFigure figure) {
    Difference difference = figure.candidate().difference();
    return "%s: %s was %s, and is usually %s."
        .formatted(
            figure.candidate().row().label(),
            difference.metric().name(),
            difference.metric().unit().format(difference.other()),
            text(figure));
  }
}
