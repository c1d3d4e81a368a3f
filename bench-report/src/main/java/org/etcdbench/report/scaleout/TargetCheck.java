package org.etcdbench.report.scaleout;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.summary.Objective;

/**
 * Whether a predicted cluster meets a target. It is unknown if the interval includes the limit.
 *
 * @param figure the predicted value in the target's unit; empty if it was not predicted
 * @param preliminary see {@link Forecast#preliminary}
 */
public record TargetCheck(Slo slo, Optional<Forecast.Range> figure, boolean preliminary) {
  private static final Set<Slo.Figure> PREDICTED =
      Set.of(Slo.Figure.MEAN, Slo.Figure.P99, Slo.Figure.QPS);

  /** The p99 through a slow member stays below this multiple of its mean, plus the leader's p99. */
  private static final double SLOW_MEMBER_TAIL = 2;

  /** Checks a prediction against a target. */
  public static TargetCheck of(Slo slo, Forecast forecast, Forecast.Size size) {
    return of(
        slo, size.latencyMs(), size.p99Ms(), size.perSec(), size.clients(), forecast.preliminary());
  }

  /**
   * Checks predicted figures against a target. A latency must meet it for writes to the leader, and
   * for those over all members if they are predicted.
   */
  public static TargetCheck of(
      Slo slo,
      Optional<Forecast.Range> meanMs,
      Optional<Forecast.Range> p99Ms,
      Optional<Forecast.Range> perSec,
      Optional<Forecast.Clients> clients,
      boolean preliminary) {
    return new TargetCheck(
        slo,
        switch (predictable(slo).figure()) {
          case MEAN ->
              clients.map(all -> greater(all.writes().predictedMs(), meanMs)).or(() -> meanMs);
          case P99 ->
              clients
                  .filter(all -> !all.slowMembers().isEmpty())
                  .map(all -> p99Bounds(all.slowestWrites().predictedMs(), p99Ms))
                  .or(() -> p99Ms);
          default -> perSec;
        },
        preliminary);
  }

  /** A member serves far more than 1% of the writes, so its mean is below their p99. */
  static Forecast.Range p99Bounds(Forecast.Range slowestMs, Optional<Forecast.Range> toLeaderMs) {
    double highMs =
        SLOW_MEMBER_TAIL * slowestMs.high()
            + toLeaderMs.map(Forecast.Range::high).orElse(Double.POSITIVE_INFINITY);
    return greater(new Forecast.Range(slowestMs.value(), slowestMs.low(), highMs), toLeaderMs);
  }

  private static Forecast.Range greater(Forecast.Range one, Optional<Forecast.Range> other) {
    Forecast.Range second = other.orElse(one);
    return new Forecast.Range(
        Math.max(one.value(), second.value()),
        Math.max(one.low(), second.low()),
        Math.max(one.high(), second.high()));
  }

  /**
   * Returns the target if it can be predicted.
   *
   * @throws IllegalArgumentException otherwise
   */
  public static Slo predictable(Slo slo) {
    if (!PREDICTED.contains(slo.figure()) || slo.only().orElse(Operation.PUT) != Operation.PUT) {
      throw new IllegalArgumentException(
          "only the mean, p99 and qps of puts are predicted, as in put.p99<50ms, got: "
              + slo.text());
    }
    return slo;
  }

  public Objective.Verdict verdict() {
    return figure
        .filter(range -> slo.isMetBy(range.low()) == slo.isMetBy(range.high()))
        .map(range -> slo.isMetBy(range.value()) ? Objective.Verdict.MET : Objective.Verdict.MISSED)
        .filter(verdict -> !preliminary || verdict == Objective.Verdict.MISSED)
        .orElse(Objective.Verdict.UNKNOWN);
  }

  /** Whether only the stop of the measurement keeps the target from being met. */
  public boolean metButForStop() {
    return preliminary && new TargetCheck(slo, figure, false).verdict() == Objective.Verdict.MET;
  }

  /** The worst verdict over all targets, tests and outcomes. */
  public static Objective.Verdict verdict(Forecast forecast, List<Slo> slos) {
    return worst(
        forecast.tests().stream()
            .flatMap(test -> test.sizes().stream())
            .flatMap(size -> slos.stream().map(slo -> of(slo, forecast, size))));
  }

  static Objective.Verdict worst(Stream<TargetCheck> checks) {
    Set<Objective.Verdict> all = checks.map(TargetCheck::verdict).collect(Collectors.toSet());
    return Stream.of(Objective.Verdict.MISSED, Objective.Verdict.UNKNOWN)
        .filter(all::contains)
        .findFirst()
        .orElse(Objective.Verdict.MET);
  }
}
