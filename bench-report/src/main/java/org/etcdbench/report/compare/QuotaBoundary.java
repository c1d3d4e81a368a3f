package org.etcdbench.report.compare;

import java.util.Comparator;
import java.util.Optional;

/**
 * Separates compared loads of which only the throughput tests had the default CPU quota. A ratio
 * across that boundary would show the quota, and not etcd.
 */
public final class QuotaBoundary {
  public static final String REMEDY =
      "For one limit in all tests, use -p member-cpus=shared or a number of CPUs.";

  private QuotaBoundary() {}

  /** Returns a copy that has ratios across the boundary. */
  public static Comparison ignore(Comparison comparison) {
    return ComparedRows.map(
        comparison,
        row ->
            new Comparison.Row(row.value(), row.result(), row.source(), row.startSpreads(), false));
  }

  /** Explains the missing ratios; empty if no group crosses the boundary. */
  public static Optional<String> explanation(Comparison comparison) {
    return ComparedRows.of(comparison)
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
