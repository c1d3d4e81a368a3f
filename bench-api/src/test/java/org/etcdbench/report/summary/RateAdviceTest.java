package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.load.KnownServer;
import org.etcdbench.core.load.SimulatedLoad;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateAdviceTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "one slot,             1,    2,   6, max-in-flight=8",
    "a distant cluster,  100,  140, 160, max-in-flight=300",
    "a saturated cluster, 100,   2, 398, -p rate=N",
    "enough slots,          8,   2,   6, -p rate=N"
  })
  void moreRequestsInFlightAreAdvisedOnlyIfTheyLimitTheRate(
      String name, int slots, long fastestMs, long slowestMs, String advice) {
    long[] ns = {fastestMs * 1_000_000, slowestMs * 1_000_000};
    Histogram histogram = Latency.newHistogram();
    Arrays.stream(ns).forEach(histogram::recordValue);
    Latency service = Latency.of(histogram, ns[0] + ns[1], ns[0], ns[1]);
    Duration window = Duration.ofSeconds(1);
    IterationResult iteration =
        ResultParts.iteration(
                window.toNanos(), List.of(new OutcomeResult(Outcome.OK, service, service, null)))
            .build();
    Iterations timed = new Iterations(1, new IterationLength.Time(window));
    OpenLoad load = new OpenLoad(1, new Rate.Constant(1000), Arrival.CONSTANT, slots);
    ResultSamples samples = new ResultSamples();
    samples.row(
        ResultSamples.put(3).with(load, timed, timed),
        List.of(samples.run(1, List.of(iteration), new Finding(Finding.Code.OVERLOADED, name))));

    assertThat(new RateAdvice(samples.build()).text()).contains(advice);
  }

  @ParameterizedTest
  @CsvSource({"0, true", "4000, false"})
  void aLowerRateIsNotAdvisedIfTheLoadWasServedUntilNearTheEnd(double slowFromMs, boolean advised) {
    Scenario load = SimulatedLoad.open(400, Arrival.CONSTANT, 5000);
    ScenarioResult row =
        new SimulatedLoad(load, KnownServer.slowedQueue(1000, 200, 5000, slowFromMs)).measure();
    BenchResult result =
        new ResultSamples()
            .row(load, row.runs(), row.verdict().findings().toArray(Finding[]::new))
            .build();

    assertThat(result.valid()).isFalse();
    assertThat(new RateAdvice(result).text().contains("-p rate=N")).isEqualTo(advised);
  }
}
