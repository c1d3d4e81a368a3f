package org.etcdbench.report.disturb;

import com.google.common.math.Quantiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.WatchLag;
import org.etcdbench.core.util.Units;

/**
 * A lagging watch over all runs.
 *
 * @param event its text in the script
 * @param runs at least one
 */
record WatchCosts(String event, List<WatchLag> runs) {
  /** A figure in which a configuration differs from the baseline, with both medians. */
  record Difference(
      String variant, String event, WatchFigure figure, double value, double baseline) {
    public String sentence(String baselineName) {
      return "During %s, the %s was %s with %s and %s with %s (medians; the ranges do not overlap)."
          .formatted(
              event,
              figure.label(),
              figure.text(value),
              variant,
              figure.text(baseline),
              baselineName);
    }
  }

  /** Takes an event's step of each run; empty unless it is a lagging watch that has succeeded. */
  static Optional<WatchCosts> of(List<DisturbStep> steps) {
    List<WatchLag> runs = steps.stream().flatMap(step -> Stream.ofNullable(step.watch())).toList();
    return runs.isEmpty()
        ? Optional.empty()
        : Optional.of(new WatchCosts(steps.get(0).event(), runs));
  }

  /** A figure's value in each run, ascending; empty unless every run has one. */
  double[] during(WatchFigure figure) {
    return ascending(figure::during);
  }

  /** Like {@link #during}, before the watch. */
  double[] before(WatchFigure figure) {
    return ascending(figure::before);
  }

  private double[] ascending(Function<WatchLag, Optional<Double>> figure) {
    double[] values =
        runs.stream()
            .map(figure)
            .flatMap(Optional::stream)
            .mapToDouble(Double::doubleValue)
            .sorted()
            .toArray();
    return values.length == runs.size() ? values : new double[0];
  }

  private static double median(double[] values) {
    return Quantiles.median().compute(values);
  }

  /** The figures in which every run of one side is worse than every run of the other. */
  List<Difference> differences(String variant, WatchCosts baseline) {
    List<Difference> found = new ArrayList<>();
    for (WatchFigure figure : WatchFigure.values()) {
      double[] own = during(figure);
      double[] base = baseline.during(figure);
      if (own.length > 0
          && base.length > 0
          && (own[0] > base[base.length - 1] || base[0] > own[own.length - 1])) {
        found.add(new Difference(variant, event, figure, median(own), median(base)));
      }
    }
    return found;
  }

  /** Whether these steps are a watch during which the median write latency at least doubled. */
  static boolean slowedWrites(List<DisturbStep> steps) {
    return of(steps).filter(WatchCosts::doubled).isPresent();
  }

  private boolean doubled() {
    double[] before = before(WatchFigure.WRITE_MEDIAN_MS);
    double[] during = during(WatchFigure.WRITE_MEDIAN_MS);
    return before.length > 0 && during.length > 0 && median(during) >= 2 * median(before);
  }

  /** The writers' latency, and then the time to catch up. */
  List<String> sentences() {
    WatchLag first = runs.get(0);
    return List.of(
        "The median write latency on "
            + (runs.size() == 1 ? first.member() : "the watched member")
            + " "
            + change(WatchFigure.WRITE_MEDIAN_MS)
            + (runs.size() == 1 ? "." : " (medians of " + runs.size() + " runs)."),
        "The watch started "
            + Units.groupedCount(first.revisions(), "revision")
            + " behind, and "
            + outcome()
            + ".");
  }

  private String outcome() {
    WatchFigure time = WatchFigure.CATCH_UP_SECONDS;
    List<WatchLag> behind = runs.stream().filter(run -> run.remainingRevisions() > 0).toList();
    if (behind.isEmpty()) {
      return "caught up in " + time.text(median(during(time)));
    }
    return "had not caught up after "
        + time.text(behind.get(0).seconds())
        + (runs.size() == 1
            ? ", with " + Units.number(behind.get(0).remainingRevisions()) + " to go"
            : " in " + behind.size() + " of " + runs.size() + " runs");
  }

  private String change(WatchFigure figure) {
    double[] before = before(figure);
    double[] during = during(figure);
    if (during.length == 0) {
      return "was not measured during the lagging watch";
    }
    return "was "
        + figure.text(median(during))
        + " during the lagging watch"
        + (before.length == 0 ? "" : ", and " + figure.text(median(before)) + " before it");
  }
}
