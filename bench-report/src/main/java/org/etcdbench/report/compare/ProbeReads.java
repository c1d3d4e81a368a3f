package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.util.Results;

/**
 * The latency of the probe's linearizable reads during one test, which stands for that of other
 * clients. The probe asks the voters in turn, so the mean is compared: a median would hide a slow
 * minority.
 *
 * @param group the index of the row's group in the comparison
 * @param latency over all runs
 * @param difference of the mean from the baseline's; empty unless both tests have usable latencies
 *     and enough reads
 */
public record ProbeReads(
    int group, Comparison.Row row, Latency latency, Optional<Difference> difference) {
  /** Fewer reads get no median and no ratio. They may not even have reached every member. */
  public static final int MIN_READS = 2 * Metrics.LEAST_BEYOND_QUANTILE;

  /**
   * The reads of each group that has any, in the order of its rows. Their differences are adjusted
   * together with those of the tests, so that equal evidence gets an equal verdict. The tests' own
   * verdicts do not depend on them.
   */
  public static List<List<ProbeReads>> of(Comparison comparison) {
    List<List<Difference>> differences = new ArrayList<>();
    for (Comparison.Group group : comparison.groups()) {
      differences.add(List.of());
      group.rows().stream()
          .skip(1)
          .forEach(row -> differences.add(difference(group.rows().get(0), row).stream().toList()));
    }
    if (differences.stream().anyMatch(one -> !one.isEmpty())) {
      comparison.groups().forEach(group -> differences.add(ofTests(group)));
    }
    Iterator<List<Difference>> adjusted = Differences.together(differences).iterator();
    List<List<ProbeReads>> groups = new ArrayList<>();
    for (Comparison.Group group : comparison.groups()) {
      List<ProbeReads> reads = new ArrayList<>();
      for (Comparison.Row row : group.rows()) {
        Optional<Difference> difference = adjusted.next().stream().findFirst();
        if (!runs(row).isEmpty()) {
          reads.add(new ProbeReads(groups.size(), row, Latency.merge(runs(row)), difference));
        }
      }
      groups.add(reads);
    }
    return groups.stream().filter(reads -> !reads.isEmpty()).toList();
  }

  /**
   * The group with the largest rise, preferring a significant one, or else with the slowest reads;
   * empty if no test has reads.
   */
  public static List<ProbeReads> mostAffected(Comparison comparison) {
    return of(comparison).stream()
        .max(Comparator.comparing(group -> Collections.max(group, byHarm()), byHarm()))
        .orElse(List.of());
  }

  private static List<Difference> ofTests(Comparison.Group group) {
    return group.rows().stream()
        .skip(1)
        .flatMap(
            row ->
                Differences.COMPARED.stream()
                    .map(metric -> row.differenceTo(group.rows().get(0), metric)))
        .toList();
  }

  private static Comparator<ProbeReads> byHarm() {
    return Comparator.comparing(
            (ProbeReads reads) ->
                reads
                    .difference
                    .filter(
                        one ->
                            one.shown() == Difference.Shown.DIFFERENT && one.other() > one.base())
                    .isPresent())
        .thenComparingDouble(
            reads -> reads.difference.map(one -> one.other() / one.base()).orElse(0.0))
        .thenComparingDouble(ProbeReads::meanMs);
  }

  private static List<Latency> runs(Comparison.Row row) {
    return row.result().measuredRuns().stream()
        .flatMap(run -> run.observations().map(Observations::probeReads).stream())
        .filter(reads -> reads.meanNs() > 0)
        .toList();
  }

  private static Optional<Difference> difference(Comparison.Row base, Comparison.Row row) {
    if (!Stream.of(base, row)
        .allMatch(
            one ->
                Results.hasUsableLatency(one.result())
                    && runs(one).stream().mapToLong(Latency::count).sum() >= MIN_READS)) {
      return Optional.empty();
    }
    double baseNs = Latency.merge(runs(base)).meanNs();
    double otherNs = Latency.merge(runs(row)).meanNs();
    RatioEstimate ofRuns =
        RatioEstimate.ofFigures(
            RatioEstimate.Design.UNPAIRED, otherNs / baseNs, meansNs(base), meansNs(row));
    RatioEstimate ratio =
        InvocationError.widened(
            ofRuns,
            meansNs(base),
            meansNs(row),
            InvocationSpread.logError(base, row, Metrics.LATENCY_MEAN));
    return Optional.of(new Difference(Metrics.LATENCY_MEAN, baseNs, otherNs, ratio, "", ratio.p()));
  }

  private static double[] meansNs(Comparison.Row row) {
    return runs(row).stream().mapToDouble(Latency::meanNs).toArray();
  }

  public double meanMs() {
    return latency.meanNs() / Units.NS_PER_MS;
  }

  public double maxMs() {
    return (double) latency.maxNs() / Units.NS_PER_MS;
  }

  /** Empty if there are too few reads. */
  public Optional<Double> medianMs() {
    return latency.count() < MIN_READS
        ? Optional.empty()
        : Optional.of(latency.percentileNs(50) / Units.NS_PER_MS);
  }
}
