package org.etcdbench.core.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.load.KnownAnswer;
import org.etcdbench.core.load.KnownServer;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.SimulatedLoad;
import org.etcdbench.core.run.steady.SteadyGate;
import org.etcdbench.core.run.steady.SteadyState;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.junit.jupiter.api.Test;

class SteadyPartTest {
  @Test
  void trimmingBetweenTwoBurstsCausesNoBias() {
    Scenario scenario = Scenarios.put(3, 10, SimulatedLoad.millis(30_000));
    KnownServer slowAtFirst = (connection, nowMs) -> nowMs + (nowMs < 4000 ? 690 : 250);
    LoopResult whole = new SimulatedLoad(scenario, slowAtFirst).run().get(0);
    SteadyGate gate = new SteadyGate(Duration.ofSeconds(10), SteadyGate.DEFAULT.tolerance());

    SteadyPart part = SteadyPart.of(whole, 1, new SteadyState(gate));

    assertThat(part.trimmedNs()).isPositive();
    KnownAnswer.within(0.1, SimulatedLoad.judge(scenario, List.of(part.result())))
        .perSec(40)
        .latencyMs(250)
        .valid();
  }
}
