package org.etcdbench.report.table;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Change;

/**
 * Two rows that are compared.
 *
 * @param base the one
 * @param other the other
 * @param differences how they differ, by each metric that is compared
 */
public record Pair(Row base, Row other, List<Difference> differences) {
  private static final List<Metric> PRINTED =
      List.of(Metrics.QPS, Metrics.LATENCY_MEAN, Metrics.LATENCY_P50, Metrics.LATENCY_P99);

  public Pair {
    differences = List.copyOf(differences);
  }

  /** Rows that each are compared with one base, and judged together. */
  public static List<Pair> against(Row base, List<Row> others) {
    List<List<Difference>> judged =
        Differences.together(
            others.stream()
                .map(
                    other ->
                        Differences.COMPARED.stream()
                            .map(of -> Difference.of(of, base.result(), other.result(), true))
                            .toList())
                .toList());
    List<Pair> pairs = new ArrayList<>();
    for (int i = 0; i < judged.size(); i++) {
      pairs.add(new Pair(base, others.get(i), judged.get(i)));
    }
    return pairs;
  }

  /** Those that texts show, in their order. */
  public List<Difference> printed() {
    return differences.stream().filter(one -> PRINTED.contains(one.metric())).toList();
  }

  /** Such as {@code 7 vs 3}. */
  public String name() {
    return other.value() + " vs " + base.value();
  }

  /** Whether both may be used. */
  public boolean valid() {
    return base.valid() && other.valid();
  }

  /**
   * How they differ by this metric.
   *
   * @throws IllegalArgumentException if it is not compared
   */
  public Difference by(Metric metric) {
    return differences.stream()
        .filter(difference -> difference.metric().equals(metric))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(metric.name() + " is not compared"));
  }

  /** The same as it is told. */
  public Change change(Metric metric) {
    return Change.of(by(metric));
  }

  /** How their throughputs differ. */
  public Change throughput() {
    return change(Metrics.QPS);
  }

  /** How their p99 of the response time differ. */
  public Change tail() {
    return change(Metrics.LATENCY_P99);
  }
}
