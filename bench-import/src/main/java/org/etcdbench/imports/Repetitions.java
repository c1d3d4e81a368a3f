package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/** Combines repeated outputs of one command, or numbered rows, into the runs of one test. */
final class Repetitions {
  private Repetitions() {}

  /** Groups the rows into tests, each with its runs, in the order of their first runs. */
  static List<List<RowDraft>> tests(List<RowDraft> rows) {
    return OutputVariants.groups(rows, RowDraft::test).stream()
        .flatMap(runs -> hasCopies(runs) ? runs.stream().map(List::of) : List.of(runs).stream())
        .toList();
  }

  /** Whether a run occurs twice, which would make the interval of its test too narrow. */
  static boolean hasCopies(List<RowDraft> rows) {
    List<Object> outputs = rows.stream().flatMap(row -> row.runIdentity().stream()).toList();
    return outputs.stream().distinct().count() < outputs.size();
  }

  /** Combines rows of one run each. Every run has been judged on its own. */
  static ScenarioResult combined(List<ScenarioResult> runs) {
    ScenarioResult first = runs.get(0);
    if (runs.size() == 1) {
      return first;
    }
    List<Finding> findings = new ArrayList<>();
    for (int i = 0; i < runs.size(); i++) {
      for (Finding finding : runs.get(i).verdict().findings()) {
        findings.add(new Finding(finding.code(), "run " + (i + 1) + ": " + finding.message()));
      }
    }
    List<ImportedFigures> each =
        runs.stream().map(run -> run.importedRow().orElseThrow().figures()).toList();
    ImportedRow row = first.importedRow().orElseThrow();
    return ScenarioResult.of(
        first.scenario(),
        new ImportedRow(row.source(), row.unknown(), figures(each), row.etcdVersion(), each),
        new Verdict(findings));
  }

  /** A figure is known only if every run has it. */
  private static ImportedFigures figures(List<ImportedFigures> runs) {
    Optional<Double> minNs = reduced(runs, ImportedFigures::minNs, Math::min);
    Optional<Double> maxNs = reduced(runs, ImportedFigures::maxNs, Math::max);
    Map<Integer, Double> quantilesNs = new HashMap<>();
    // the tools print no full distribution, so the quantiles of the runs can only be averaged
    for (int permille : runs.get(0).quantilesNs().keySet()) {
      mean(runs, run -> run.quantilesNs().get(permille))
          .map(ns -> Math.min(Math.max(ns, minNs.orElse(ns)), maxNs.orElse(Double.MAX_VALUE)))
          .ifPresent(ns -> quantilesNs.put(permille, ns));
    }
    return new ImportedFigures(
        runs.size(),
        mean(runs, ImportedFigures::okPerSec).orElse(null),
        reduced(runs, ImportedFigures::requests, Double::sum).map(Math::round).orElse(null),
        reduced(runs, ImportedFigures::errors, Double::sum).map(Math::round).orElse(null),
        meanNs(runs).orElse(null),
        minNs.orElse(null),
        maxNs.orElse(null),
        quantilesNs,
        reduced(runs, ImportedFigures::roundingPct, Math::max).orElseThrow());
  }

  /** Weighted by throughput, so that the test obeys Little's law if its runs do. */
  private static Optional<Double> meanNs(List<ImportedFigures> runs) {
    if (mean(runs, ImportedFigures::okPerSec).isEmpty()) {
      return mean(runs, ImportedFigures::meanNs);
    }
    return mean(runs, ImportedFigures::okPerSec)
        .flatMap(
            perSec ->
                mean(runs, ImportedFigures::underWay).map(all -> all / perSec * Units.NS_PER_S))
        .filter(Double::isFinite);
  }

  private static Optional<Double> mean(
      List<ImportedFigures> runs, Function<ImportedFigures, @Nullable Number> figure) {
    return reduced(runs, figure, Double::sum).map(sum -> sum / runs.size());
  }

  private static Optional<Double> reduced(
      List<ImportedFigures> runs,
      Function<ImportedFigures, @Nullable Number> figure,
      DoubleBinaryOperator operator) {
    List<Double> values = new ArrayList<>();
    for (ImportedFigures run : runs) {
      Number value = figure.apply(run);
      if (value == null) {
        return Optional.empty();
      }
      values.add(value.doubleValue());
    }
    return values.stream().reduce(operator::applyAsDouble);
  }
}
