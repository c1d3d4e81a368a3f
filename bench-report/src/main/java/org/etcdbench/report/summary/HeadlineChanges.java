package org.etcdbench.report.summary;

import java.util.List;
import java.util.Objects;
import org.apache.commons.math3.util.Precision;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.BenjaminiHochberg;
import org.etcdbench.report.stats.Interval;
import org.etcdbench.report.summary.HeadlineChange.Basis;
import org.etcdbench.report.summary.HeadlineChange.Quantity;
import org.etcdbench.report.summary.HeadlineChange.Side;

/**
 * Decides on each key figure of a comparison, and turns it into a {@link HeadlineChange}.
 *
 * @param figures all ratios of the headline
 */
record HeadlineChanges(MachineEffects effects, Differences differences, List<KeyFigure> figures) {

  HeadlineChange of(KeyFigure figure, String test, String load) {
    KeyFigure.Source source = figure.source();
    Comparison.Row base = Objects.requireNonNull(source.base());
    SizeEstimates.Estimate estimate = source.fromCpuTime();
    return estimate == null
        ? measured(figure, base).named(test, load)
        : estimated(figure, estimate, test, load);
  }

  /** Whether a light load of writes waited for slow members, whose effect its latency shows. */
  boolean showsSlowMembers(KeyFigure figure) {
    Comparison.Row row = figure.source().row();
    return effects.comparesSizes()
        && effects.showsSlowMembers(row)
        && !Metrics.LATENCY_MEAN.withheldBy(row.result().verdict());
  }

  private MeasuredChange measured(KeyFigure figure, Comparison.Row base) {
    KeyFigure.Source source = figure.source();
    boolean contention = effects.showsContention(source.group());
    Change change = contention ? undecided(figure.estimate()) : decide(figure);
    if (change.significant() || !showsSlowMembers(figure)) {
      return new MeasuredChange(base, source.row(), source.metric(), change);
    }
    double ratio =
        Metrics.LATENCY_MEAN.of(Measured.of(source.row().result()))
            / Metrics.LATENCY_MEAN.of(Measured.of(base.result()));
    Change latency =
        differences
            .of(source.row(), Metrics.LATENCY_MEAN)
            .map(Change::of)
            .filter(known -> !contention && known.kind() != Change.Kind.UNKNOWN)
            .orElseGet(() -> undecided(ratio));
    return new MeasuredChange(base, source.row(), Metrics.LATENCY_MEAN, latency);
  }

  static Change undecided(double ratio) {
    return new Change(Change.Kind.UNKNOWN, ratio, Double.NaN, Double.NaN);
  }

  private HeadlineChange estimated(
      KeyFigure figure, SizeEstimates.Estimate estimate, String test, String load) {
    KeyFigure.Source source = figure.source();
    Scenario scenario = source.row().result().scenario();
    boolean members = CpuBoundRate.countsMembers(scenario, estimate.method());
    Change change = decide(figure);
    return new HeadlineChange(
        test,
        load,
        scenario,
        source.metric(),
        change.ratio(),
        change.interval95(),
        change.kind(),
        Basis.ESTIMATED,
        figure.runs(),
        members ? Quantity.SERVING_MEMBERS : Quantity.BUSIEST_MEMBER_CPU_US,
        side(Objects.requireNonNull(source.base()), estimate.baseRate(), members),
        side(source.row(), estimate.rate(), members));
  }

  private static Side side(Comparison.Row row, double rate, boolean members) {
    double usPerSec = Units.NS_PER_S / Units.NS_PER_US;
    // the geometric mean of equal counts has a rounding error
    return new Side(row.value(), members ? Precision.round(rate, 6) : usPerSec / rate);
  }

  /** Measured figures have the same interval and verdict as in the tables. */
  private Change decide(KeyFigure figure) {
    KeyFigure.Source source = figure.source();
    Interval interval = figure.interval95().orElse(null);
    if (interval == null) {
      return Change.preliminary(source.metric(), figure.estimate());
    }
    if (source.modeled()) {
      Interval tested = interval.contains(1) ? interval : figure.interval(adjustedP(figure));
      return Change.of(source.metric(), figure.estimate(), tested, !tested.contains(1));
    }
    Change measured = Change.of(differences.of(source.row(), source.metric()).orElseThrow());
    return measured.kind() == Change.Kind.UNKNOWN ? undecided(figure.estimate()) : measured;
  }

  /** Adjusts among the headline's figures only, as {@link Differences} does for measured ones. */
  private double adjustedP(KeyFigure figure) {
    double[] p =
        figures.stream()
            .mapToDouble(one -> one.spread().map(spread -> spread.pBeyond(1)).orElse(1.0))
            .toArray();
    return BenjaminiHochberg.adjusted(p)[figures.indexOf(figure)];
  }
}
