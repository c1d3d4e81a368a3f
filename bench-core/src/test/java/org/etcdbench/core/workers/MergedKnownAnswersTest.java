package org.etcdbench.core.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.core.load.KnownAnswer.within;
import static org.etcdbench.core.load.KnownServer.fixed;
import static org.etcdbench.core.load.KnownServer.groupCommit;
import static org.etcdbench.core.load.KnownServer.queue;
import static org.etcdbench.core.load.SimulatedLoad.millis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.load.KnownServer;
import org.etcdbench.core.load.LoopResult;
import org.etcdbench.core.load.SimulatedLoad;
import org.etcdbench.core.result.FinalBacklog;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.derived.Disturbances;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.scenario.Target;
import org.junit.jupiter.api.Test;

/** Merges the results of two workers, each of which loads a server of known speed. */
class MergedKnownAnswersTest {

  private static ScenarioResult merged(Scenario whole, Scenario half, KnownServer... servers) {
    List<List<LoopResult>> workers =
        Stream.of(servers).map(server -> new SimulatedLoad(half, server).run()).toList();
    return SimulatedLoad.judge(
        whole, ResultMerger.of(workers, Optional.empty(), whole.measurement().length().exact()));
  }

  private static ScenarioResult closed(IterationLength length, KnownServer... servers) {
    return merged(Scenarios.put(3, 60, length), Scenarios.put(3, 30, length), servers);
  }

  private static Scenario open(double perSec) {
    OpenLoad load = new OpenLoad(3, new Rate.Constant(perSec), Arrival.CONSTANT, 3000);
    return Scenarios.put(3, Target.ALL, load, 0, 1, millis(2000));
  }

  @Test
  void workersWhoseClientsCompleteTogetherCauseNoBias() {
    for (IterationLength length : List.of(millis(1000), new IterationLength.Requests(160, false))) {
      within(0.5, closed(length, groupCommit(188, 1), groupCommit(188, 2)))
          .perSec(60 / 0.188)
          .latencyMs(188)
          .valid();
    }
  }

  @Test
  void theRatesOfSlowAndFastWorkersAddUp() {
    within(0.5, closed(millis(1010), fixed(5), fixed(200)))
        .perSec(6150)
        .percentileMs(99, 200)
        .valid();
  }

  @Test
  void oneWorkersFailuresDoNotChangeTheSum() {
    KnownServer failing = fixed(200).withThirdMember(fixed(1)).withFailingThird();

    within(0.5, closed(millis(1010), fixed(50), failing)).perSec(700).invalid(Code.ERRORS);
  }

  @Test
  void aTotalLastsUntilTheSlowerWorkerHasFinished() {
    IterationLength total = new IterationLength.Requests(300, true);

    within(0.5, closed(total, fixed(100), fixed(200))).perSec(600 / 2.0).meanMs(150).valid();
  }

  @Test
  void aBacklogIsFinalOnlyIfNoWorkerFellBehindEarlier() {
    assertThat(finalBacklog(KnownServer.slowedQueue(1000, 50, 1000, 1400), fixed(5))).isPresent();
    assertThat(finalBacklog(KnownServer.slowedQueue(1000, 50, 1000, 1400), queue(150, 5)))
        .isEmpty();
  }

  private static Optional<FinalBacklog> finalBacklog(KnownServer... servers) {
    return Disturbances.finalBacklog(
        merged(open(400), open(200), servers).runs().get(0).measured().get(0));
  }

  @Test
  void anOpenLoadLacksOnlyWhatOneWorkerWasNotServed() {
    within(0.1, merged(open(400), open(200), fixed(188), fixed(188))).perSec(400).valid();
    within(1, merged(open(400), open(200), fixed(188), queue(150, 188)))
        .perSec(350)
        .invalid(Code.OVERLOADED);
  }
}
