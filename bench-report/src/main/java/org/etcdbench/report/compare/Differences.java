package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.BenjaminiHochberg;

/**
 * The differences between each row of a comparison and its baseline, for every compared metric.
 * They are adjusted for multiple comparisons in one place, so that tables, sentences and charts
 * agree. A comparison of sizes is planned to show the throughput of its throughput tests, so those
 * differences are adjusted only among themselves.
 */
public final class Differences {

  /** The metrics that are compared across runs. */
  public static final List<Metric> COMPARED =
      List.of(
          Metrics.QPS,
          Metrics.LATENCY_MEAN,
          Metrics.LATENCY_P50,
          Metrics.LATENCY_P99,
          Metrics.LATENCY_P999);

  /** Short windows stay within this. Beyond it, clients spent time on failures or pauses. */
  private static final double MAX_IN_FLIGHT_CHANGE = 0.1;

  /** Keyed by identity, because {@code equals} would compare every run of a row. */
  private final IdentityHashMap<Comparison.Row, List<Difference>> byRow = new IdentityHashMap<>();

  private Differences() {}

  public static Differences of(Comparison comparison) {
    Differences differences = among(comparison, COMPARED);
    for (Comparison.Group group : comparison.groups()) {
      ScenarioResult base = group.rows().get(0).result();
      group.rows().stream()
          .skip(1)
          .filter(row -> areReciprocal(base, row.result()))
          .forEach(differences::decideMeanByThroughput);
    }
    return differences;
  }

  /** Whether the ratios of throughput and of mean latency are reciprocal, by Little's law. */
  private static boolean areReciprocal(ScenarioResult base, ScenarioResult other) {
    if (!keepsClientsBusy(base)
        || !keepsClientsBusy(other)
        || !base.clients().equals(other.clients())) {
      return false;
    }
    double inFlightRatio = inFlight(other) / inFlight(base);
    return Math.abs(inFlightRatio - 1) <= MAX_IN_FLIGHT_CHANGE;
  }

  private static boolean keepsClientsBusy(ScenarioResult row) {
    Scenario test = row.scenario();
    return row.importedRow().isEmpty()
        && row.measuredAnything()
        && test.clients().isPresent()
        && !test.partOfAnother()
        && !test.measurement().length().exact()
        && RowWords.times(test).isEmpty();
  }

  /** Proportional to the mean number of successful requests in flight. */
  private static double inFlight(ScenarioResult row) {
    Measured all = Measured.of(row);
    return Metrics.QPS.of(all) * Metrics.LATENCY_MEAN.of(all);
  }

  private void decideMeanByThroughput(Comparison.Row row) {
    Difference throughput = of(row, Metrics.QPS).orElseThrow();
    byRow.put(
        row,
        of(row).stream()
            .map(
                one ->
                    one.metric().equals(Metrics.LATENCY_MEAN)
                        ? one.asReciprocalOf(throughput)
                        : one)
            .toList());
  }

  /**
   * The differences in members' costs. They are adjusted as a family of their own, so that they do
   * not affect the verdicts on throughput and latency.
   */
  public static Differences ofCosts(Comparison comparison) {
    boolean imported =
        ComparedRows.of(comparison).allMatch(row -> row.result().importedRow().isPresent());
    return among(comparison, imported ? List.of() : Metrics.COSTS);
  }

  private static Differences among(Comparison comparison, List<Metric> metrics) {
    List<Comparison.Row> rows = new ArrayList<>();
    List<List<Difference>> all = new ArrayList<>();
    for (Comparison.Group group : comparison.groups()) {
      Comparison.Row base = group.rows().get(0);
      for (Comparison.Row row : group.rows().subList(1, group.rows().size())) {
        rows.add(row);
        all.add(metrics.stream().map(metric -> row.differenceTo(base, metric)).toList());
      }
    }
    boolean sizes = comparison.key().ofScenario().filter(ScenarioKey.MEMBERS::equals).isPresent();
    BiPredicate<Integer, Difference> planned =
        (row, difference) ->
            sizes
                && difference.metric().equals(Metrics.QPS)
                && isThroughputTest(rows.get(row).result().scenario());
    List<List<Difference>> judged = adjusted(adjusted(all, planned), planned.negate());
    Differences differences = new Differences();
    for (int i = 0; i < rows.size(); i++) {
      differences.byRow.put(rows.get(i), judged.get(i));
    }
    return differences;
  }

  private static boolean isThroughputTest(Scenario test) {
    return test.saturates() && !test.partOfAnother();
  }

  /** Applies the Benjamini-Hochberg adjustment to all differences that have enough runs. */
  public static List<List<Difference>> together(List<List<Difference>> lists) {
    return adjusted(lists, (list, difference) -> true);
  }

  /**
   * Adjusts one family of differences, and leaves the others as they are.
   *
   * @param family gets the index of a list and one of its differences
   */
  private static List<List<Difference>> adjusted(
      List<List<Difference>> lists, BiPredicate<Integer, Difference> family) {
    BiPredicate<Integer, Difference> included = family.and((list, one) -> one.isJudged());
    double[] adjusted =
        BenjaminiHochberg.adjusted(
            IntStream.range(0, lists.size())
                .boxed()
                .flatMap(list -> lists.get(list).stream().filter(one -> included.test(list, one)))
                .mapToDouble(Difference::adjustedP)
                .toArray());
    List<List<Difference>> judged = new ArrayList<>();
    int next = 0;
    for (int list = 0; list < lists.size(); list++) {
      List<Difference> row = new ArrayList<>();
      for (Difference one : lists.get(list)) {
        row.add(included.test(list, one) ? one.withAdjustedP(adjusted[next++]) : one);
      }
      judged.add(List.copyOf(row));
    }
    return List.copyOf(judged);
  }

  /** How a row of the comparison differs from its base; empty for the base itself. */
  public List<Difference> of(Comparison.Row row) {
    return byRow.getOrDefault(row, List.of());
  }

  /** The difference in one metric; empty for the baseline or a metric that is not compared. */
  public Optional<Difference> of(Comparison.Row row, Metric metric) {
    return of(row).stream().filter(one -> one.metric().equals(metric)).findFirst();
  }
}
