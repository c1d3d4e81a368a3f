package org.etcdbench.core.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Mix;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.junit.jupiter.api.Test;

class CallSelectorTest {
  private static final int REQUESTS = 10_000;
  private static final Mix MIX =
      new Mix(
          List.of(call("a", 70, null), call("b", 29.5, null), call("c", 0.5, null)), null, null);

  private static Call call(String keys, double weight, String phase) {
    return new Call(Operation.PUT, null, null, Scenarios.DATA, keys, weight, phase);
  }

  private static Scenario of(Mix mix, Load load, Duration length) {
    Scenario put = Scenarios.put(3, 1);
    return ScenarioBuilder.copyOf(put)
        .operation(Operation.MIX)
        .load(load)
        .measurement(new Iterations(1, new IterationLength.Time(length)))
        .mix(mix)
        .build();
  }

  private static double[] shares(Scenario scenario, Mix mix, int phase) {
    CallSelector shares = new CallSelector(scenario, mix);
    double[] counts = new double[mix.calls().size()];
    for (long i = 0; i < REQUESTS; i++) {
      counts[shares.kindAt(i, phase)] += 100.0 / REQUESTS;
    }
    return counts;
  }

  @Test
  void sharesAreAccurateForFewRequests() {
    double[] pct = shares(of(MIX, new ClosedLoad(1, 1), Duration.ofSeconds(1)), MIX, 0);

    assertThat(pct).containsExactly(new double[] {70, 29.5, 0.5}, within(0.05));
  }

  @Test
  void poissonArrivalsSelectCallsRandomly() {
    OpenLoad load = new OpenLoad(1, new Rate.Constant(100), Arrival.POISSON, 10);
    double[] pct = shares(of(MIX, load, Duration.ofSeconds(1)), MIX, 0);

    // three standard deviations of a binomial distribution
    assertThat(pct).containsExactly(new double[] {70, 29.5, 0.5}, within(1.4));
    assertThat(pct[0]).isNotEqualTo(70);
  }

  @Test
  void aPhaseHasSharesOfItsOwn() {
    Duration second = Duration.ofSeconds(1);
    Mix mix = new Mix(List.of(call("a", 10, null), call("b", 10, "storm")), null, null);
    Rate phases =
        new Rate.Phases(
            List.of(
                new Phase(Duration.ZERO, second, 10, 10, "quiet", null),
                new Phase(second, second, 50, 50, "storm", Map.of("b", 4.0))));
    Scenario scenario =
        of(mix, new OpenLoad(1, phases, Arrival.CONSTANT, 10), Duration.ofSeconds(2));

    assertThat(shares(scenario, mix, 0)).containsExactly(new double[] {100, 0}, within(0.001));
    assertThat(shares(scenario, mix, 1)).containsExactly(new double[] {20, 80}, within(0.05));
  }
}
