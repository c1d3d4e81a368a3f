package org.etcdbench.report.trend;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.report.trend.Standing.Kind;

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

  /** Detects changes in results that are the whole history, and of which none is accepted. */
  public static Trend of(List<ResultSummary> results, TrendSettings settings) {
    return of(results, settings, SetupDifferences.among(results), Set.of());
  }

  /**
   * Detects changes in complete results, which may be in any order. Of two results that were
   * measured together, it follows the ratio.
   *
   * @param differences the rules for the whole history, of which the results may be a part
   * @param accepted the {@linkplain ResultSummary#originId origins} of the accepted results
   * @throws IllegalArgumentException if a result is incomplete or a row pattern matches nothing
   */
  public static Trend of(
      List<ResultSummary> results,
      TrendSettings settings,
      SetupDifferences differences,
      Set<String> accepted) {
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
    return new Trend(
        inOrder, settings, SeriesBuilder.build(inOrder, settings, differences, accepted));
  }

  /** The current series with a loss that has neither ended nor been accepted. */
  public List<TrendSeries> failing() {
    return current().filter(s -> s.standing().fails()).toList();
  }

  /** The newest result of each failing series. Pairs are accepted by moving their reference. */
  public List<ResultSummary> toAccept() {
    Set<String> ids =
        failing().stream()
            .filter(s -> !s.paired())
            .map(s -> s.points().get(s.points().size() - 1).resultId())
            .collect(Collectors.toSet());
    return results.stream().filter(result -> ids.contains(result.id())).toList();
  }

  /** The current series whose latest confirmed change is a regression that is not accepted. */
  public List<TrendSeries> regressions() {
    return with(Set.of(Kind.WORSE));
  }

  /** The current series whose latest confirmed change is an accepted regression. */
  public List<TrendSeries> accepted() {
    return with(Set.of(Kind.ACCEPTED));
  }

  /** The current series whose latest confirmed change is an improvement. */
  public List<TrendSeries> improvements() {
    return with(Set.of(Kind.BETTER, Kind.NOT_RECOVERED));
  }

  private List<TrendSeries> with(Set<Kind> kinds) {
    return current().filter(s -> kinds.contains(s.standing().kind())).toList();
  }

  /** The current series whose latest change needs more results to be confirmed. */
  public List<TrendSeries> waiting() {
    return current().filter(s -> s.latestChange().filter(TrendChange::waits).isPresent()).toList();
  }

  /** The current series that last improved, but are still worse than an earlier level. */
  public List<TrendSeries> notRecovered() {
    return with(Set.of(Kind.NOT_RECOVERED));
  }

  private Stream<TrendSeries> current() {
    return series.stream().filter(TrendSeries::current);
  }
}
