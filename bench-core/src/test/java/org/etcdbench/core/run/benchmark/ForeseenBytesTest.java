package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.junit.jupiter.api.Test;

class ForeseenBytesTest {
  private static final ClosedLoad LOAD = new ClosedLoad(1, 1);

  /** Puts of 8-byte keys and 64-byte values, estimated at 1.5 × 272 bytes each. */
  private static Scenario puts(int warmup, int measured, IterationLength length) {
    return Scenarios.put(3, Target.ALL, LOAD, warmup, measured, length);
  }

  @Test
  void countsEachPutOfEachRun() {
    Scenario scenario = puts(1, 2, new IterationLength.Requests(100, true));

    assertThat(WriteForecast.foreseenBytes(Plans.of(4, scenario))).isEqualTo(4 * 300 * 408);
  }

  @Test
  void countsTheUnmeasuredPutsAroundEachWindow() {
    Scenario scenario =
        Scenarios.put(
            3, Target.ALL, new ClosedLoad(1, 1000), 0, 1, new IterationLength.Requests(100, false));

    assertThat(WriteForecast.foreseenBytes(Plans.of(1, scenario))).isEqualTo(6100 * 408);
  }

  @Test
  void leavesOutAClosedLoadByTime() {
    Scenario scenario = puts(0, 1, new IterationLength.Time(Duration.ofSeconds(5)));

    assertThat(WriteForecast.foreseenBytes(Plans.of(1, scenario))).isEqualTo(0);
  }

  @Test
  void doesNotCountTheGeneratorsWarmupWhichWritesNothingToMembersOfOthers() {
    Scenario scenario = puts(0, 1, new IterationLength.Requests(100, false));

    assertThat(WriteForecast.foreseenBytes(Plans.warmed(Duration.ofSeconds(1), scenario)))
        .isEqualTo(WriteForecast.foreseenBytes(Plans.of(1, scenario)));
  }

  /** etcd 3.5.16 grows by about 4,100 bytes for each such put. */
  @Test
  void countsAWholePageForARecordOfJustOverHalfAPage() {
    Data data = Scenarios.data(8, 2048, 40, KeyOrder.UNIFORM, 1);

    assertThat(
            WriteForecast.foreseenBytes(
                Plans.of(1, Scenarios.range(Consistency.LINEARIZABLE, data))))
        .isEqualTo(40 * 4196);
  }

  @Test
  void countsTheKeysThatReadsNeed() {
    Data data = Scenarios.data(8, 64, 40, KeyOrder.UNIFORM, 1);

    assertThat(
            WriteForecast.foreseenBytes(
                Plans.of(2, Scenarios.range(Consistency.LINEARIZABLE, data))))
        .isEqualTo(2 * 40 * 408);
  }
}
