package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.junit.jupiter.api.Test;

class WriteForecastTest {
  private static Scenario puts(IterationLength length) {
    return Scenarios.put(3, Target.ALL, new ClosedLoad(1, 1), 1, 2, length);
  }

  @Test
  void countsWhatIsKnown() {
    Scenario reads =
        Scenarios.range(Consistency.LINEARIZABLE, Scenarios.data(8, 64, 40, KeyOrder.UNIFORM, 1));
    Plan plan = Plans.of(4, puts(new IterationLength.Requests(100, true)), reads);

    assertThat(WriteForecast.of(plan))
        .isEqualTo(new WriteForecast(4 * (300 + 40), WriteForecast.foreseenBytes(plan)));
  }

  @Test
  void assumesARateWhereOnlyTheClusterKnowsIt() {
    Scenario scenario = puts(new IterationLength.Time(Duration.ofSeconds(5)));

    WriteForecast forecast = WriteForecast.of(Plans.of(2, scenario));

    // six windows of 5 s, each with up to six requests around it
    assertThat(forecast.writes())
        .isEqualTo(Math.round(6 * (5 * Estimate.assumedPerSec(scenario) + 6)));
    assertThat(forecast.bytes()).isGreaterThan(forecast.writes() * 64);
  }
}
