package org.etcdbench.report.gate;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.stats.RatioEstimate.Design;
import org.etcdbench.report.util.Groups;
import org.jspecify.annotations.Nullable;

/**
 * The gate's decision on a result.
 *
 * @param baseline the ID of the newest baseline result
 * @param result the ID of the judged result
 * @param profile the profile name
 * @param figures the verdicts, ordered by row and then by metric
 * @param errors the error rate of each row
 * @param hint advice if there is too little data to detect any difference; otherwise null
 * @param notGated the labels of rows that the baseline lacks
 * @param baselines the IDs of the baseline results, without outliers, oldest first
 * @param explanations what else changed in each test with a regression, the worst test first, and
 *     then in inconclusive tests whose cause is known
 * @param outliers the IDs of earlier results that were left out of a metric's baseline, because
 *     they differed from it; oldest first, and only among the latest results
 */
public record GateReport(
    String baseline,
    String result,
    String profile,
    GateRules rules,
    List<GatedFigure> figures,
    List<GatedErrors> errors,
    @Nullable String hint,
    List<String> notGated,
    List<String> baselines,
    List<GateExplanation> explanations,
    List<String> outliers,
    LossStatus loss) {

  public GateReport {
    Objects.requireNonNull(baseline, "baseline is null");
    Objects.requireNonNull(result, "result is null");
    Objects.requireNonNull(profile, "profile is null");
    Objects.requireNonNull(rules, "rules is null");
    figures = List.copyOf(figures);
    errors = List.copyOf(errors);
    notGated = List.copyOf(notGated);
    baselines = List.copyOf(baselines);
    explanations = List.copyOf(explanations);
    outliers = List.copyOf(outliers);
  }

  /**
   * The overall verdict. It is a regression if any metric regressed or an error rate exceeds its
   * limit. Otherwise it is inconclusive if any check is inconclusive, a metric is withheld, or a
   * test is {@link #unchecked}.
   */
  public GateVerdict verdict() {
    for (GateVerdict verdict : List.of(GateVerdict.REGRESSION, GateVerdict.INCONCLUSIVE)) {
      if (count(verdict) + rows(verdict) > 0) {
        return verdict;
      }
    }
    return unchecked().isEmpty() && errors.stream().allMatch(of -> of.row().withheld().isEmpty())
        ? GateVerdict.PASS
        : GateVerdict.INCONCLUSIVE;
  }

  /**
   * The labels of the tests without a metric that could have shown a slowdown, including those that
   * the baseline lacks. Parts of another test are exempt.
   */
  public List<String> unchecked() {
    Set<GatedRow> checked =
        figures.stream()
            .filter(GatedFigure::showsSlowdown)
            .map(figure -> figure.candidate().row())
            .collect(Collectors.toSet());
    Stream<String> compared =
        errors.stream()
            .map(GatedErrors::row)
            .filter(row -> !row.part() && !checked.contains(row))
            .map(GatedRow::label);
    return Stream.concat(compared, notGated.stream()).toList();
  }

  /** The figures of each row that has any. */
  Map<GatedRow, List<GatedFigure>> figuresByRow() {
    return Groups.by(figures, figure -> figure.candidate().row());
  }

  /** Finds a row's skipped metrics, except those that failed by their lower bound. */
  public Function<GatedRow, List<Metric>> skipped() {
    Map<GatedRow, List<GatedFigure>> byRow = figuresByRow();
    return row -> {
      List<Metric> judged =
          byRow.getOrDefault(row, List.of()).stream()
              .map(figure -> figure.candidate().difference().metric())
              .toList();
      return row.skipped().stream().filter(metric -> !judged.contains(metric)).toList();
    };
  }

  /** The number of rows whose error rate has this verdict. */
  public long rows(GateVerdict verdict) {
    return errors.stream().filter(of -> of.verdict() == verdict).count();
  }

  /** How many figures have this verdict. */
  public long count(GateVerdict verdict) {
    return figures.stream().filter(figure -> figure.verdict() == verdict).count();
  }

  /**
   * Whether the verdict is inconclusive because there is too little data to detect any difference,
   * or to confirm a large one. No option turns such a verdict into a pass.
   */
  public boolean blind() {
    return hint != null && verdict() == GateVerdict.INCONCLUSIVE;
  }

  /** Whether no check is missing for lack of a test, a metric, an error rate or enough data. */
  public boolean checkedEverything() {
    return !blind()
        && unchecked().isEmpty()
        && rows(GateVerdict.INCONCLUSIVE) == 0
        && errors.stream().allMatch(test -> test.row().withheld().isEmpty());
  }

  /** Whether each result counts as one sample, rather than each run of a pair. */
  public boolean samplesAreResults() {
    return figures.stream()
        .anyMatch(figure -> figure.candidate().estimate().design() == Design.RESULTS);
  }

  /** Advice if there is too little data to detect any difference; otherwise empty. */
  public Optional<String> advice() {
    return Optional.ofNullable(hint);
  }
}
