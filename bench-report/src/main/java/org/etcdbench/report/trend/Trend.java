package org.etcdbench.report.trend;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.report.trend.TrendChange.Meaning;

/**
 * The changes detected across a sequence of results.
 *
 * @param results ordered by start time
 * @param series ordered by test bed, row and metric
 */
public record Trend(List<ResultSummary> results, TrendSettings settings, List<TrendSeries> series) {

  public Trend {
    results = List.copyOf(results);
    Objects.requireNonNull(settings, "settings is null");
    series = List.copyOf(series);
  }

  /**
   * Detects changes in complete results, which may be in any order. Of two results that were
   * measured together, it follows the ratio.
   *
   * @throws IllegalArgumentException if a result is incomplete or a row pattern matches nothing
   */
  public static Trend of(List<ResultSummary> results, TrendSettings settings) {
    results.stream()
        .filter(result -> result.status() != Status.COMPLETE)
        .findFirst()
        .ifPresent(
            result -> {
              throw new IllegalArgumentException(result.id() + " is " + result.status());
            });
    List<ResultSummary> inOrder =
        results.stream()
            .sorted(Comparator.comparing(ResultSummary::startedAt).thenComparing(ResultSummary::id))
            .toList();
    return new Trend(inOrder, settings, SeriesBuilder.build(inOrder, settings));
  }

  /** The current series whose latest confirmed change is a regression. */
  public List<TrendSeries> regressions() {
    return latest(Meaning.WORSE);
  }

  /** The current series whose latest confirmed change is an improvement. */
  public List<TrendSeries> improvements() {
    return latest(Meaning.BETTER);
  }

  private List<TrendSeries> latest(Meaning meaning) {
    return current()
        .filter(s -> s.latestConfirmed().filter(c -> c.meaning() == meaning).isPresent())
        .toList();
  }

  /** The current series whose latest change needs more results to be confirmed. */
  public List<TrendSeries> waiting() {
    return current().filter(s -> s.latestChange().filter(TrendChange::waits).isPresent()).toList();
  }

  /** The current series that last improved, but are still worse than an earlier level. */
  public List<TrendSeries> notRecovered() {
    Limits limits = settings.limits();
    return improvements().stream().filter(s -> s.worseThanItsBest(limits)).toList();
  }

  private Stream<TrendSeries> current() {
    return series.stream().filter(TrendSeries::current);
  }
}
