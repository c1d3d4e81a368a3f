package org.etcdbench.report.gate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.stats.StartSpread;

/**
 * The earlier results in which a metric was at one level.
 *
 * @param results oldest first
 * @param outliers results of the same period that differed from them
 */
record Level(List<Observation> results, List<Observation> outliers) {
  static final Level EMPTY = new Level(List.of(), List.of());

  Level {
    results = List.copyOf(results);
    outliers = List.copyOf(outliers);
  }

  /** The level of most of these results. */
  static Level of(List<Observation> all, double tolerance) {
    List<Observation> far = FarResults.among(all, tolerance);
    return new Level(all.stream().filter(one -> !far.contains(one)).toList(), far);
  }

  /** Adds results, which may have been outliers. */
  Level with(List<Observation> more) {
    return new Level(
        Stream.concat(results.stream(), more.stream())
            .sorted(Comparator.comparing(Observation::startedAt))
            .toList(),
        outliers.stream().filter(one -> !more.contains(one)).toList());
  }

  Level withOutlier(Observation result) {
    return new Level(results, Stream.concat(outliers.stream(), Stream.of(result)).toList());
  }

  /** Keeps this many of the oldest results. */
  Level first(int count) {
    return new Level(results.subList(0, Math.min(count, results.size())), outliers);
  }

  /** Drops the results between the oldest and the newest, and old outliers, to bound the work. */
  Level firstAndLast(int oldest, int newest) {
    List<Observation> kept = new ArrayList<>(results);
    if (kept.size() > oldest + newest) {
      kept.subList(oldest, kept.size() - newest).clear();
    }
    return new Level(
        kept, outliers.subList(Math.max(0, outliers.size() - newest), outliers.size()));
  }

  /** Keeps the results from this time on. */
  Level since(Instant start) {
    return new Level(
        results.stream().filter(one -> !one.startedAt().isBefore(start)).toList(), outliers);
  }

  /** Keeps this many of the newest results. */
  Level last(int count) {
    return new Level(
        results.subList(Math.max(0, results.size() - count), results.size()), outliers);
  }

  /** The mean of the results' logarithms. */
  double mean() {
    return results.stream().mapToDouble(Observation::level).average().orElse(Double.NaN);
  }

  /** The geometric mean of the results' figures. */
  double value() {
    return Math.exp(
        results.stream().mapToDouble(one -> Math.log(one.value())).average().orElse(Double.NaN));
  }

  /** The lowest and highest of the results' figures. The level must not be empty. */
  Interval range() {
    DoubleSummaryStatistics values =
        results.stream().mapToDouble(Observation::value).summaryStatistics();
    return new Interval(values.getMin(), values.getMax());
  }

  List<String> ids() {
    return results.stream().map(Observation::result).toList();
  }

  /**
   * The variation between the results; empty if there are too few. If only an outlier is missing,
   * it counts as equal to the nearest result (winsorizing), so that it does not suspend the check.
   */
  Optional<StartSpread> spread() {
    List<Observation> counted = new ArrayList<>(results);
    if (results.size() == FarResults.MIN_KEPT && !outliers.isEmpty()) {
      double outlier = outliers.get(0).level();
      results.stream()
          .min(Comparator.comparingDouble(one -> Math.abs(one.level() - outlier)))
          .ifPresent(counted::add);
    }
    return counted.size() < StartSpread.LEAST_RESULTS
        ? Optional.empty()
        : Optional.of(
            new StartSpread.Measured(
                counted.stream().map(Observation::result).toList(),
                counted.stream().map(Observation::level).toList()));
  }
}
