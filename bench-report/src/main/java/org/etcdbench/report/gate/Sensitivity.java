package org.etcdbench.report.gate;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.util.Groups;

/** Finds how large a slowdown each test would detect. */
final class Sensitivity {
  /**
   * The part of a detectable change that raises its chance from 50% to 80%: 0.84 of 2.33 + 0.84
   * standard errors, or less.
   */
  private static final double POWER_SHARE = 0.27;

  /** How directly a metric shows a slowdown. A member that waits has no higher costs. */
  private enum Kind {
    SPEED,
    CPU,
    OTHER_COST
  }

  private Sensitivity() {}

  /**
   * The most sensitive figure of each test, because one is enough to detect a slowdown. Memory and
   * bytes count only if nothing else is checked.
   *
   * @param figures each with a known detectable change
   */
  static List<GatedFigure> bestOfEachTest(List<GatedFigure> figures) {
    List<GatedFigure> timed = figures.stream().filter(one -> kind(one) != Kind.OTHER_COST).toList();
    Comparator<GatedFigure> order =
        Comparator.comparing(Sensitivity::kind).thenComparingDouble(Sensitivity::detectable);
    return Groups.by(timed.isEmpty() ? figures : timed, one -> one.candidate().row())
        .values()
        .stream()
        .map(test -> Collections.min(test, order))
        .toList();
  }

  /** Whether the figure is about time, rather than memory or bytes. */
  static boolean isTime(GatedFigure figure) {
    return kind(figure) != Kind.OTHER_COST;
  }

  private static Kind kind(GatedFigure figure) {
    Metric metric = figure.candidate().difference().metric();
    if (metric.cost().isEmpty()) {
      return Kind.SPEED;
    }
    return metric.equals(Metrics.CPU) ? Kind.CPU : Kind.OTHER_COST;
  }

  /** The change that fails four times in five, for which it must also exceed the tolerance. */
  static double detectable(GatedFigure figure) {
    double visible = figure.visible().orElseThrow();
    // the figure of a pair already allows for the tolerance
    return figure.candidate().estimate().design() == RatioEstimate.Design.PAIRED
        ? visible
        : Math.max(
            visible, (1 + figure.candidate().tolerance()) * Math.pow(1 + visible, POWER_SHARE) - 1);
  }
}
