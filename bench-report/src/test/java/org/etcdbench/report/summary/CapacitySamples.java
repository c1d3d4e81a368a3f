package org.etcdbench.report.summary;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityResult.End;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.TrialExclusion;
import org.etcdbench.core.result.TrialReason;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.RecordBuilder;
import org.jspecify.annotations.Nullable;

/** Synthetic capacity searches. */
public final class CapacitySamples {
  private CapacitySamples() {}

  /** A scenario that writes to the leader at a fixed rate. */
  public static Scenario at(int members, double perSec) {
    Scenario put = ResultSamples.put(members);
    Iterations second = new Iterations(1, new IterationLength.Time(Duration.ofSeconds(1)));
    return ScenarioBuilder.copyOf(put)
        .members(members)
        .load(new OpenLoad(10, new Rate.Constant(perSec), Arrival.POISSON, 2000))
        .warmup(second)
        .measurement(second)
        .build();
  }

  /** A search of two rates, in which the lower rate passed for the given time. */
  public static CapacityResult search(int members, double holds, double fails, double seconds) {
    return new CapacityResult(
        at(members, holds),
        1,
        List.of(Slo.parse("put.p99<20ms"), Slo.parse("errors<0.1%")),
        null,
        holds,
        fails,
        fails / holds < 1.1,
        End.COMPLETE,
        "",
        List.of(
            new CapacityTrial(
                holds,
                1,
                TrialReason.FIRST,
                TrialVerdict.HOLDS,
                false,
                seconds,
                0.1,
                2,
                6.0,
                15.8,
                null,
                null,
                null,
                null,
                null,
                null),
            new CapacityTrial(
                fails,
                1,
                TrialReason.HIGHER,
                TrialVerdict.FAILS,
                true,
                6,
                71,
                1,
                19.7,
                61.0,
                4.0,
                null,
                null,
                null,
                null,
                null)),
        null);
  }

  /** A search with a fitted estimate, on a machine whose speed varied, with one ignored trial. */
  public static CapacityResult fitted() {
    CapacityResult plain = search(3, 4700, 5800, 40);
    return new CapacityResult(
        plain.scenario(),
        1,
        List.of(Slo.parse("put.p99<20ms")),
        null,
        5000.0,
        5800.0,
        false,
        End.COMPLETE,
        "",
        List.of(
            trial(5800, TrialVerdict.FAILS, 10, null, 12),
            trial(5000, TrialVerdict.HOLDS, 10, null, 0),
            trial(4900, TrialVerdict.UNDECIDED, 10, TrialExclusion.GENERATOR, 1),
            trial(4700, TrialVerdict.HOLDS, 40, null, 1)),
        new CapacityEstimate(5300, 4750, 5900));
  }

  /** The fitted search, with one trial at each throughput of the reference load. */
  public static CapacityResult drifting(Double... referencePerSec) {
    CapacityResult fitted = fitted();
    List<CapacityTrial> trials =
        Stream.of(referencePerSec)
            .map(
                perSec ->
                    new CapacityTrial(
                        5000,
                        1,
                        TrialReason.BETWEEN,
                        TrialVerdict.HOLDS,
                        false,
                        10,
                        0.1,
                        2,
                        6.0,
                        15.8,
                        null,
                        null,
                        null,
                        perSec,
                        null,
                        null))
            .toList();
    return new CapacityResult(
        fitted.scenario(),
        1,
        fitted.targets(),
        null,
        fitted.holdsPerSec(),
        fitted.failsPerSec(),
        false,
        End.COMPLETE,
        "",
        trials,
        fitted.estimate());
  }

  private static CapacityTrial trial(
      double perSec,
      TrialVerdict verdict,
      double seconds,
      @Nullable TrialExclusion excluded,
      double stealPct) {
    boolean holds = verdict == TrialVerdict.HOLDS;
    return new CapacityTrial(
        perSec,
        1,
        TrialReason.BETWEEN,
        verdict,
        false,
        seconds,
        holds ? 0.1 : 6,
        2,
        6.0,
        holds ? 15.8 : 61.0,
        null,
        excluded,
        stealPct,
        null,
        null,
        null);
  }

  /**
   * The fitted search with a passing trial that shows writes, and a delayed one that shows events.
   */
  public static CapacityResult watched() {
    CapacityResult fitted = fitted();
    return new CapacityResult(
        fitted.scenario(),
        1,
        List.of(Slo.parse("put.p99<20ms"), Slo.parse("watch.p99<100ms")),
        null,
        fitted.holdsPerSec(),
        fitted.failsPerSec(),
        false,
        End.COMPLETE,
        "",
        List.of(
            new CapacityTrial(
                5000,
                1,
                TrialReason.FIRST,
                TrialVerdict.HOLDS,
                false,
                10,
                0.1,
                2,
                6.0,
                15.8,
                null,
                null,
                null,
                null,
                Operation.PUT,
                false),
            new CapacityTrial(
                5800,
                1,
                TrialReason.HIGHER,
                TrialVerdict.FAILS,
                true,
                10,
                69,
                1,
                190.0,
                310.0,
                null,
                null,
                null,
                null,
                Operation.WATCH,
                true)),
        fitted.estimate());
  }

  /** A search in which no rate passed. */
  public static CapacityResult noneHolds(int members, double fails) {
    CapacityResult both = search(members, fails / 2, fails, 60);
    return new CapacityResult(
        at(members, fails),
        1,
        both.targets(),
        null,
        null,
        fails,
        false,
        End.COMPLETE,
        "",
        List.of(both.trials().get(1)),
        null);
  }

  public static BenchResult result(CapacityResult... searches) {
    BenchResult rows = new ResultSamples().row(ResultSamples.put(3), 1, 1.6).build();
    return RecordBuilder.copyOf(rows).with(BenchResult::capacities, List.of(searches)).build();
  }
}
