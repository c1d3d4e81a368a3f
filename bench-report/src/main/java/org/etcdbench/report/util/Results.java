package org.etcdbench.report.util;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;

/** Queries on the rows, runs and findings of results. */
public final class Results {
  private Results() {}

  public static Stream<ScenarioResult> rows(List<BenchResult> results) {
    return results.stream().flatMap(result -> result.scenarios().stream());
  }

  public static Stream<RunResult> runs(BenchResult result) {
    return result.scenarios().stream().flatMap(row -> row.runs().stream());
  }

  /** The findings of a row's verdict, then those of its runs, including duplicates. */
  public static Stream<Finding> findings(ScenarioResult row) {
    return Stream.concat(
        row.verdict().findings().stream(),
        row.runs().stream().flatMap(run -> run.findings().stream()));
  }

  public static boolean has(List<Finding> findings, Finding.Code code) {
    return findings.stream().anyMatch(finding -> finding.code() == code);
  }

  /**
   * Whether a row's latencies are what its clients saw. Those of a load that only fell behind are,
   * although they would be higher in a longer test.
   */
  public static boolean hasUsableLatency(ScenarioResult row) {
    return row.verdict().findings().stream()
        .filter(Finding::invalidates)
        .allMatch(finding -> finding.code() == Finding.Code.OVERLOADED);
  }

  /** Whether the verdict of any row has a finding with this code. */
  public static boolean verdictHas(BenchResult result, Finding.Code code) {
    return result.scenarios().stream().anyMatch(row -> has(row.verdict().findings(), code));
  }

  /** Whether the test had a quota that lighter loads of its result do not get. */
  public static boolean hasThroughputQuota(BenchResult result, Scenario test) {
    return result
        .environment()
        .sharesOfMembers()
        .filter(cpus -> cpus.throughputTestsOnly() && cpus.appliesTo(test))
        .isPresent();
  }

  /** The rows that were not imported, or all rows if there are none. */
  public static List<ScenarioResult> preferMeasured(List<ScenarioResult> rows) {
    List<ScenarioResult> measured =
        rows.stream().filter(row -> row.importedRow().isEmpty()).toList();
    return measured.isEmpty() ? rows : measured;
  }

  /** Whether etcd-bench started the members on its own machine. */
  public static boolean isLocal(BenchResult result) {
    return !result.imported()
        && !result.environment().existingCluster()
        && result.environment().hosts() == null;
  }
}
