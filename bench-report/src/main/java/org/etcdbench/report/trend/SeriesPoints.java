package org.etcdbench.report.trend;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import org.etcdbench.core.result.ResultSummary;

/** An immutable list of points that uses a third of the memory of separate objects. */
final class SeriesPoints extends AbstractList<TrendPoint> implements RandomAccess {
  private final List<ResultSummary> results;
  private final double[] values;
  private final List<PairRatio> ratios;

  /**
   * Copies the points.
   *
   * @param values one for each result
   * @param ratios one for each result, or none for results that were measured alone
   */
  SeriesPoints(List<ResultSummary> results, double[] values, List<PairRatio> ratios) {
    this.ratios = List.copyOf(ratios);
    this.results = List.copyOf(results);
    this.values = Arrays.copyOf(values, results.size());
  }

  @Override
  public TrendPoint get(int index) {
    ResultSummary result = results.get(index);
    return new TrendPoint(
        result.id(),
        result.startedAt(),
        values[index],
        result.environment().etcdCommit(),
        ratios.isEmpty() ? Optional.empty() : Optional.of(ratios.get(index)));
  }

  @Override
  public int size() {
    return values.length;
  }
}
