package org.etcdbench.report.compare.internal;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.internal.Results;

/**
 * Separates compared loads of which only the throughput tests had the default CPU quota. A ratio
 * across that boundary would show the quota, and not etcd.
 */
public final class QuotaBoundary {
  /** Why two rows have no ratio. */
  public static final String WHY_NOT = "only one of the two tests had a CPU quota";

  public static final String REMEDY =
      "For one limit in all tests, use -p member-cpus=shared or a number of CPUs.";

  private QuotaBoundary() {}

  /** Whether the test had a quota that lighter loads of its result do not get. */
  public static boolean limits(BenchResult result, Scenario test) {
    return result
        .environment()
        .sharesOfMembers()
        .filter(cpus -> cpus.throughputTestsOnly() && cpus.appliesTo(test))
        .isPresent();
  }

  /** Marks the rows of one group that lie beyond the boundary, if the group crosses it. */
  public static List<Comparison.Row> mark(List<Comparison.Row> group, List<BenchResult> results) {
    if (group.stream().allMatch(row -> row.result().scenario().saturates())) {
      return group;
    }
    return group.stream()
        .map(row -> with(row, limits(results.get(row.source()), row.result().scenario())))
        .toList();
  }

  /** Returns a copy that has ratios across the boundary. */
  public static Comparison ignore(Comparison comparison) {
    return new Comparison(
        comparison.key(),
        comparison.values(),
        comparison.groups().stream()
            .map(
                group ->
                    new Comparison.Group(
                        group.label(), group.rows().stream().map(row -> with(row, false)).toList()))
            .toList());
  }

  private static Comparison.Row with(Comparison.Row row, boolean separateQuota) {
    return new Comparison.Row(
        row.value(), row.result(), row.source(), row.startSpreads(), separateQuota);
  }

  /** Explains the missing ratios; empty if no group crosses the boundary. */
  public static Optional<String> explanation(Comparison comparison) {
    return Results.rows(comparison)
        .filter(Comparison.Row::separateQuota)
        .map(row -> row.result().scenario().clients().orElseThrow())
        .min(Comparator.naturalOrder())
        .map(
            clients ->
                "Only tests with "
                    + clients
                    + " or more clients were slowed by etcd-bench's CPU quota, so they are not compared with the others. "
                    + REMEDY);
  }
}
