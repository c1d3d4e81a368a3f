package org.etcdbench.core.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates pauses, and compares each verdict with the same load without them. */
class DelayEffectTest {
  private static final long MS = 1_000_000;
  private static final long WINDOW_NS = 20_000 * MS;
  private static final int CLIENTS = 20;
  private static final int OPEN_PER_SEC = 1000;

  @ParameterizedTest
  @CsvSource({
    "false, 2, 50, 997", "false, 2, 50, 251", "false, 20, 30, 499", "false, 20, 200, 4999",
        "false, 200, 22, 199",
    "true, 2, 30, 4999", "true, 2, 50, 997", "true, 20, 100, 997", "true, 2, 150, 251",
        "true, 300, 10, 199"
  })
  void rejectsFiguresThatRoseByAFifthAndKeepsThoseThatHardlyChanged(
      boolean open, long latencyMs, long pauseMs, long periodMs) {
    ScenarioResult paused = simulate(open, latencyMs, new Pauses(pauseMs * MS, periodMs * MS));
    ScenarioResult truth = simulate(open, latencyMs, new Pauses(0, periodMs * MS));
    Map<Slo.Figure, Double> rises =
        Map.of(
            Slo.Figure.MEAN, paused.ok().meanNs() / truth.ok().meanNs(),
            Slo.Figure.P50, paused.ok().percentileNs(50) / truth.ok().percentileNs(50),
            Slo.Figure.P90, paused.ok().percentileNs(90) / truth.ok().percentileNs(90),
            Slo.Figure.P99, paused.ok().percentileNs(99) / truth.ok().percentileNs(99),
            Slo.Figure.P999, paused.ok().percentileNs(99.9) / truth.ok().percentileNs(99.9));

    assertThat(truth.verdict()).isEqualTo(new Verdict(List.of()));
    boolean usable = rises.get(open ? Slo.Figure.P50 : Slo.Figure.MEAN) < 1.2;
    assertThat(paused.verdict().label()).isEqualTo(usable ? "VALID" : "GENERATOR_LIMITED");
    rises.forEach(
        (figure, rise) -> {
          if (usable && (rise > 1.2 || rise < 1.03)) {
            assertThat(paused.verdict().withholds(figure))
                .as("%s rose to %.2f", figure, rise)
                .isEqualTo(rise > 1.2);
          }
        });
  }

  /** A pause at the end of each period. */
  private record Pauses(long lengthNs, long periodNs) {
    long delayNs(long atNs) {
      long leftNs = periodNs - atNs % periodNs;
      return leftNs <= lengthNs ? leftNs : 0;
    }

    GeneratorPauses sampled() {
      long[] late =
          LongStream.range(0, WINDOW_NS / (10 * MS))
              .map(i -> delayNs(i * 10 * MS))
              .sorted()
              .toArray();
      LongUnaryOperator over = ms -> LongStream.of(late).filter(ns -> ns >= ms * MS).count();
      int n = late.length;
      return new GeneratorPauses(
          WINDOW_NS,
          List.of(),
          new GeneratorPauses.Hiccups(
              n,
              late[n - 1],
              late[n * 99 / 100 - 1],
              late[n * 999 / 1000 - 1],
              over.applyAsLong(1),
              over.applyAsLong(10),
              over.applyAsLong(100)));
    }
  }

  private static ScenarioResult simulate(boolean open, long latencyMs, Pauses pauses) {
    OutcomeResult ok = requests(open, latencyMs, pauses);
    ScheduleResult schedule =
        open ? ResultParts.schedule(ok.count(), ok.count(), 0, 0, 0, 0) : null;
    IterationResult iteration =
        ResultParts.iteration(WINDOW_NS, List.of(ok))
            .with(
                IterationResult::generator,
                ResultParts.generator(WINDOW_NS, 0, 0, ok.count(), null, schedule))
            .build();
    RunResult run =
        ResultParts.run(List.of(iteration))
            .with(
                RunResult::observed,
                ResultParts.observations(List.of())
                    .with(Observations::pauses, pauses.sampled())
                    .with(Observations::membersHere, List.of())
                    .build())
            .build();
    Scenario put = ResultSamples.put(3);
    Load load =
        open
            ? new OpenLoad(1, new Rate.Constant(OPEN_PER_SEC), Arrival.CONSTANT, 1000)
            : new ClosedLoad(1, CLIENTS);
    Iterations timed = new Iterations(1, new IterationLength.Time(Duration.ofNanos(WINDOW_NS)));
    Scenario test =
        ScenarioBuilder.copyOf(put).members(3).load(load).warmup(timed).measurement(timed).build();
    return new Judge(0, false).judge(test, List.of(run));
  }

  private static OutcomeResult requests(boolean open, long latencyMs, Pauses pauses) {
    Random random = new Random(1);
    Histogram response = Latency.newHistogram();
    Histogram service = Latency.newHistogram();
    Histogram startDelay = Latency.newHistogram();
    for (int client = 0; client < (open ? 1 : CLIENTS); client++) {
      long dueNs = 0;
      while (dueNs < WINDOW_NS) {
        long sentNs = dueNs + pauses.delayNs(dueNs);
        long arrivedNs =
            sentNs + Math.round(Math.exp(0.2 * random.nextGaussian()) * latencyMs * MS);
        long doneNs = arrivedNs + pauses.delayNs(arrivedNs);
        response.recordValue(doneNs - dueNs);
        service.recordValue(doneNs - sentNs);
        startDelay.recordValue(sentNs - dueNs);
        dueNs = open ? dueNs + 1000 * MS / OPEN_PER_SEC : doneNs;
      }
    }
    return new OutcomeResult(Outcome.OK, latency(response), latency(service), latency(startDelay));
  }

  private static Latency latency(Histogram times) {
    return Latency.of(
        times,
        Math.round(times.getMean() * times.getTotalCount()),
        times.getMinValue(),
        times.getMaxValue());
  }
}
