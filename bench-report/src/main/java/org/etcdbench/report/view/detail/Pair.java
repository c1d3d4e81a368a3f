package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Change;

/**
 * A row and the baseline that it is compared with.
 *
 * @param differences one for each compared metric
 * @param costs one for each of the members' costs that either row has
 */
public record Pair(Row base, Row other, List<Difference> differences, List<Difference> costs) {
  private static final List<Metric> PRINTED =
      List.of(Metrics.QPS, Metrics.LATENCY_MEAN, Metrics.LATENCY_P50, Metrics.LATENCY_P99);

  public Pair {
    differences = List.copyOf(differences);
    costs =
        costs.stream().filter(one -> base.has(one.metric()) || other.has(one.metric())).toList();
  }

  /** Compares each row with one baseline, adjusting for multiple comparisons. */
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
      pairs.add(new Pair(base, others.get(i), judged.get(i), List.of()));
    }
    return pairs;
  }

  /** The differences in throughput and in mean, p50 and p99 latency. */
  public List<Difference> printed() {
    return differences.stream().filter(one -> PRINTED.contains(one.metric())).toList();
  }

  public boolean valid() {
    return base.valid() && other.valid();
  }

  /**
   * The difference in one metric.
   *
   * @throws IllegalArgumentException if the metric is not compared
   */
  public Difference by(Metric metric) {
    return Stream.concat(differences.stream(), costs.stream())
        .filter(difference -> difference.metric().equals(metric))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(metric.name() + " is not compared"));
  }

  /** The difference in one metric, classified for display. */
  public Change change(Metric metric) {
    return Change.of(by(metric));
  }

  /** The change in throughput. */
  public Change throughput() {
    return change(Metrics.QPS);
  }

  /** The change in p99 response time. */
  public Change tail() {
    return change(Metrics.LATENCY_P99);
  }
}
