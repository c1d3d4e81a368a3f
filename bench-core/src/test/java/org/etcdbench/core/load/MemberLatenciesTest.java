package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Map;
import java.util.stream.Stream;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The connections go to m1, m2 and m3 in turn. */
class MemberLatenciesTest {
  private static final double[] LATENCY_MS = {0.05, 20, 1500};

  static Stream<Scenario> loads() {
    return Stream.of(
        SimulatedLoad.open(90, Arrival.POISSON, 4000),
        Scenarios.put(3, 3, SimulatedLoad.millis(4000)));
  }

  @ParameterizedTest
  @MethodSource("loads")
  void eachMemberHasItsOwnMeanAndAllAddUpToTheTest(Scenario load) {
    KnownServer server = (connection, nowMs) -> nowMs + LATENCY_MS[connection % 3];

    IterationRecording recording = new SimulatedLoad(load, server).run().get(0).recording();

    Map<String, MemberLatency> members = recording.okByMember();
    assertThat(members).containsOnlyKeys("m1", "m2", "m3");
    members.forEach(
        (name, latency) ->
            assertThat(latency.meanNs() / 1e6)
                .isCloseTo(LATENCY_MS[name.charAt(1) - '1'], withinPercentage(1)));
    assertThat(members.values().stream().mapToLong(MemberLatency::count).sum())
        .isEqualTo(recording.ok().count());
    assertThat(members.values().stream().mapToLong(MemberLatency::sumNs).sum())
        .isEqualTo(recording.ok().sumNs());
  }

  @ParameterizedTest
  @MethodSource("loads")
  void aMemberThatOnlyFailsHasNoLatency(Scenario load) {
    KnownServer server =
        new KnownServer() {
          @Override
          public double doneMs(int connection, double nowMs) {
            return nowMs + 5;
          }

          @Override
          public boolean fails(int connection) {
            return connection % 3 == 1;
          }
        };

    assertThat(new SimulatedLoad(load, server).run().get(0).recording().okByMember())
        .containsOnlyKeys("m1", "m3");
  }
}
