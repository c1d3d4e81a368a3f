package org.etcdbench.report.trend;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.trend.TrendAnswer.Badge;
import org.etcdbench.report.util.Groups;

/**
 * A confirmed or possible change of one metric. The sentences, the table and the chart of a trend's
 * summary are all made from these.
 *
 * @param index that of the first point after the change
 * @param pointsAfter how many results show it
 */
record TrendFinding(
    Badge badge,
    TrendRow row,
    TrendSeries series,
    int index,
    double before,
    double after,
    int pointsAfter) {

  /**
   * Groups the findings that began with the same result and have the same status, direction and
   * setup. The most urgent group comes first, and then the latest.
   */
  static List<List<TrendFinding>> grouped(Trend trend, List<TrendRow> rows) {
    record Group(Badge badge, Instant startedAt, boolean worse, String setup) {}
    List<TrendFinding> all = new ArrayList<>();
    for (TrendRow row : rows) {
      for (TrendSeries series : row.series()) {
        series
            .latestConfirmed()
            .flatMap(change -> confirmed(series).map(badge -> of(badge, row, series, change)))
            .ifPresent(all::add);
        series
            .latestChange()
            .filter(TrendChange::waits)
            .map(change -> of(Badge.WAIT, row, series, change))
            .ifPresent(all::add);
        series.spikes().stream()
            .filter(TrendSpike::last)
            .map(spike -> of(row, series, spike))
            .forEach(all::add);
      }
    }
    all.addAll(behind(trend, rows, all));
    all.sort(
        Comparator.comparingInt(TrendFinding::rank)
            .thenComparing(TrendFinding::startedAt, Comparator.reverseOrder()));
    return List.copyOf(
        Groups.by(
                all,
                one ->
                    new Group(one.badge(), one.startedAt(), one.worse(), one.row().bed().setup()))
            .values());
  }

  /** The metrics that are behind their reference, unless a change for the worse explains it. */
  private static List<TrendFinding> behind(
      Trend trend, List<TrendRow> rows, List<TrendFinding> changes) {
    List<TrendSeries> unexplained = new ArrayList<>(BehindReference.of(trend));
    changes.stream()
        .filter(TrendFinding::worse)
        .map(TrendFinding::series)
        .forEach(unexplained::remove);
    List<TrendFinding> behind = new ArrayList<>();
    for (TrendRow row : rows) {
      for (TrendSeries series : row.series()) {
        if (unexplained.contains(series)) {
          int last = series.points().size() - 1;
          double ratio = series.points().get(last).score();
          behind.add(new TrendFinding(Badge.BEHIND, row, series, last, 1, ratio, 1));
        }
      }
    }
    return behind;
  }

  private static Optional<Badge> confirmed(TrendSeries series) {
    return switch (series.standing().kind()) {
      case WORSE -> Optional.of(Badge.WORSE);
      case NOT_RECOVERED -> Optional.of(Badge.NOT_RECOVERED);
      case ACCEPTED -> Optional.of(Badge.ACCEPTED);
      case BETTER -> Optional.of(Badge.BETTER);
      case UNCHANGED -> Optional.empty();
    };
  }

  private static TrendFinding of(
      Badge badge, TrendRow row, TrendSeries series, TrendChange change) {
    return new TrendFinding(
        badge, row, series, change.index(), change.before(), change.after(), change.pointsAfter());
  }

  private static TrendFinding of(TrendRow row, TrendSeries series, TrendSpike spike) {
    return new TrendFinding(
        Badge.WAIT,
        row,
        series,
        spike.index(),
        spike.usual(),
        series.points().get(spike.index()).score(),
        1);
  }

  /** 0 is the most urgent. A possible loss comes before a lag, because it says where to look. */
  private int rank() {
    return switch (badge) {
      case WORSE -> 0;
      case NOT_RECOVERED -> 1;
      case WAIT -> worse() ? 2 : 4;
      case BEHIND -> 3;
      case ACCEPTED -> 5;
      case BETTER, NOT_WORSE, INVALID -> 6;
    };
  }

  Instant startedAt() {
    return series.points().get(index).startedAt();
  }

  boolean worse() {
    return (series.metric().better() == Metric.Better.HIGHER) != (after > before);
  }

  double changePct() {
    return Units.PERCENT * (after / before - 1);
  }

  /** The decimals of the change in percent: none, unless it would then be 0. */
  int decimals() {
    return Math.abs(changePct()) < 0.95 ? 1 : 0;
  }
}
