package org.etcdbench.report.gate;

import java.util.Comparator;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSummary;

/**
 * The earlier results that a result is compared with.
 *
 * @param results at least one, oldest first
 * @param others further results from the same environment, which show the variation if {@code
 *     results} has too few, and replace its outliers unless the baseline is fixed; may be empty
 * @param history the results to search for change points, after which the baseline restarts; empty
 *     if the user chose a fixed baseline
 */
public record GateBaseline(
    List<BenchResult> results, List<BenchResult> others, List<ResultSummary> history) {

  /** Sorts the results and copies the other lists. */
  public GateBaseline {
    results = results.stream().sorted(Comparator.comparing(BenchResult::startedAt)).toList();
    others = List.copyOf(others);
    history = List.copyOf(history);
    if (results.isEmpty()) {
      throw new IllegalArgumentException("there must be at least one result");
    }
  }

  /** Creates a fixed baseline from these results. */
  public static GateBaseline of(BenchResult... results) {
    return new GateBaseline(List.of(results), List.of(), List.of());
  }

  public BenchResult newest() {
    return results.get(results.size() - 1);
  }
}
