package org.etcdbench.runner;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.summary.KeyFigure;

/** How close the headline of a result is to a precision. */
public final class PrecisionStatus {

  private final double targetPct;
  private final int runs;
  private final List<KeyFigure> figures;
  private final OptionalInt runsNeeded;

  private PrecisionStatus(BenchResult result, double targetPct) {
    this.targetPct = targetPct;
    this.runs = result.scenarios().stream().mapToInt(row -> row.runs().size()).max().orElse(0);
    this.figures = runs == 0 ? List.of() : KeyFigure.of(result);
    this.runsNeeded = estimateRuns(result);
  }

  /** The status with respect to the result's own goal; empty if it has no target precision. */
  public static Optional<PrecisionStatus> of(BenchResult result) {
    return result.profile().runGoal().flatMap(RunGoal::targetPct).map(target -> of(result, target));
  }

  static PrecisionStatus of(BenchResult result, double targetPct) {
    return new PrecisionStatus(result, targetPct);
  }

  private OptionalInt estimateRuns(BenchResult result) {
    if (runs < 2) {
      return OptionalInt.of(StoppingRule.MIN_RUNS);
    }
    if (figures.isEmpty() || modelErrorPct() >= targetPct) {
      return OptionalInt.empty();
    }
    double errorPerTarget =
        figures.stream()
            .mapToDouble(
                figure ->
                    100
                        * figure.logStandardError().orElse(0)
                        / Math.sqrt(Math.pow(targetPct, 2) - Math.pow(figure.modelErrorPct(), 2)))
            .max()
            .orElseThrow();
    return OptionalInt.of(
        StoppingRule.runsNeeded(
            runs,
            first -> narrow(first == runs ? figures : KeyFigure.of(result.withFirstRuns(first))),
            errorPerTarget));
  }

  private boolean narrow(List<KeyFigure> headline) {
    return !headline.isEmpty()
        && headline.stream().allMatch(figure -> halfWidthPct(figure) <= targetPct);
  }

  private static double halfWidthPct(KeyFigure figure) {
    return figure.halfWidthPct().orElse(Double.POSITIVE_INFINITY);
  }

  private double modelErrorPct() {
    return figures.stream().mapToDouble(KeyFigure::modelErrorPct).max().orElse(0);
  }

  /** Whether the stopping rule is satisfied. */
  public boolean reached() {
    return runsNeeded.isPresent() && runsNeeded.getAsInt() <= runs;
  }

  /** The estimated total number of runs per test; empty if more runs cannot help. */
  public OptionalInt runsNeeded() {
    return runsNeeded;
  }

  /** The number of runs per test. */
  public int runs() {
    return runs;
  }

  /** The target, as {@code --precision} takes it: {@code 5%}. */
  public String target() {
    return Units.plain(targetPct) + "%";
  }

  /** Describes the precision reached and the runs still needed. */
  public String describe() {
    String outcome =
        "±"
            + target()
            + (reached() ? " reached" : " not reached")
            + " after "
            + Units.count(runs, "run")
            + ". ";
    if (runsNeeded.isEmpty()) {
      return outcome
          + (figures.isEmpty()
              ? "The headline has no valid figure, so more runs would not help."
              : "The headline is an estimate with a model error of "
                  + Units.percent(modelErrorPct(), 1)
                  + ", which more runs do not reduce.");
    }
    String widest =
        figures.stream()
            .filter(figure -> figure.halfWidthPct().isPresent())
            .max(Comparator.comparingDouble(PrecisionStatus::halfWidthPct))
            .map(
                figure ->
                    "Widest interval: ±"
                        + Units.fixed(halfWidthPct(figure), 1)
                        + "% ("
                        + figure.name()
                        + ").")
            .orElse("An interval needs at least 2 runs.");
    if (reached()) {
      return outcome + widest;
    }
    String more = Units.count(runsNeeded.getAsInt() - runs, "more run");
    return outcome
        + widest
        + (narrow(figures)
            ? " Confirming it takes " + more + "."
            : " It takes roughly " + more + ".");
  }
}
