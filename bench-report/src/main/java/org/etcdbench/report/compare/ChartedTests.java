package org.etcdbench.report.compare;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;

/**
 * Selects the tests for the exports that other tools chart and use as baselines. Those tools cannot
 * see a verdict, so a test that must not be used leaves a gap.
 */
public final class ChartedTests {
  private ChartedTests() {}

  /** The valid tests that measured something, except those that were resumed after a stop. */
  public static List<ScenarioResult> of(BenchResult result) {
    return result.scenarios().stream()
        .filter(row -> row.verdict().valid() && row.measuredAnything())
        .filter(row -> ResumedStops.count(result, row) == 0)
        .toList();
  }
}
