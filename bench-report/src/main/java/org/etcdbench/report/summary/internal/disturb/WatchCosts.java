package org.etcdbench.report.summary.internal.disturb;

import com.google.common.math.Quantiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.WatchLag;

/**
 * A lagging watch over all runs.
 *
 * @param event its text in the script
 * @param runs at least one
 */
public record WatchCosts(String event, List<WatchLag> runs) {
  /** A figure in which a configuration differs from the baseline, with both medians. */
  public record Difference(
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
  public static Optional<WatchCosts> of(List<DisturbStep> steps) {
    List<WatchLag> runs = steps.stream().flatMap(step -> Stream.ofNullable(step.watch())).toList();
    return runs.isEmpty()
        ? Optional.empty()
        : Optional.of(new WatchCosts(steps.get(0).event(), runs));
  }

  /** A figure's value in each run, ascending; empty unless every run has one. */
  public double[] during(WatchFigure figure) {
    return ascending(figure::during);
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
  public List<Difference> differences(String variant, WatchCosts baseline) {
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

  /** The time to catch up, and the cost to the member. */
  public String sentence() {
    WatchLag first = runs.get(0);
    return "A watch that was "
        + Units.groupedCount(first.revisions(), "revision")
        + " behind "
        + outcome()
        + ". On "
        + (runs.size() == 1 ? first.member() : "its member")
        + ", the median write latency "
        + change(WatchFigure.WRITE_MEDIAN_MS)
        + ", the p99 "
        + change(WatchFigure.WRITE_P99_MS)
        + ", and peak memory "
        + change(WatchFigure.PEAK_MEMORY_MB)
        + (runs.size() == 1 ? "." : " (medians of " + runs.size() + " runs).");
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
    double[] before = ascending(figure::before);
    double[] during = during(figure);
    if (during.length == 0) {
      return "was not measured";
    }
    return "was "
        + figure.text(median(during))
        + (before.length == 0 ? "" : " (before: " + figure.digits(median(before)) + ")");
  }
}
