package org.etcdbench.report.internal;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.compare.Comparison;

/** Queries on the rows, runs and findings of results. */
public final class Results {
  private Results() {}

  public static Stream<ScenarioResult> rows(List<BenchResult> results) {
    return results.stream().flatMap(result -> result.scenarios().stream());
  }

  public static Stream<Comparison.Row> rows(Comparison comparison) {
    return comparison.groups().stream().flatMap(group -> group.rows().stream());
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

  /** Whether the verdict of any row has a finding with this code. */
  public static boolean verdictHas(BenchResult result, Finding.Code code) {
    return result.scenarios().stream().anyMatch(row -> has(row.verdict().findings(), code));
  }

  /** Whether etcd-bench started the members on its own machine. */
  public static boolean isLocal(BenchResult result) {
    return !result.imported()
        && !result.environment().existingCluster()
        && result.environment().hosts() == null;
  }
}
