package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.capacity.Effort;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityPlannerTest {
  private final List<String> warnings = new ArrayList<>();

  private List<Scenario> searches(String keys, String... overrides) {
    RunProfile profile = TestProfiles.of("{ slo: p50<1s, " + keys + " }", overrides);
    return new CapacityPlanner(new Experiment.Capacity(Effort.QUICK, null, null))
        .searches(profile.plan(MemberNames.ours()), InFlightLimits.of(profile), warnings::add)
        .plan()
        .scenarios();
  }

  private static int maxInFlight(Scenario search) {
    return ((OpenLoad) search.load()).maxInFlight();
  }

  @Test
  void testsThatDifferOnlyInCompactionHaveTheirOwnSearches() {
    assertThat(searches("scenarios: [{ operation: put, compact-interval: [none, 1s, 2s] }]"))
        .extracting(Scenario::compaction)
        .containsExactly(
            null,
            new PeriodicCompaction(Duration.ofSeconds(1), 1000),
            new PeriodicCompaction(Duration.ofSeconds(2), 1000));
  }

  @Test
  void testsThatDifferOnlyInLoadAndTimeoutShareASearchWithTheMostConnections() {
    List<Scenario> searches =
        searches("operation: put, scenarios: [{ load: 1/1, timeout: 2s }, { conns: 7, rate: 5 }]");

    assertThat(searches).extracting(search -> search.load().conns()).containsExactly(7);
    assertThat(searches.get(0).timeout()).isEqualTo(Duration.ofSeconds(2));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          scenarios: [{ rate: 5 }]                                                | 2000
          scenarios: [{ load: 3000/3000 }]                                        | 3000
          scenarios: [{ rate: 5, max-in-flight: 20 }]                             | 20
          scenarios: [{ rate: 5, max-in-flight: 10000 }]                          | 10000
          max-in-flight: 20, scenarios: [{ load: 10/10 }]                         | 20
          max-in-flight: 20, scenarios: [{ rate: 5, max-in-flight: 30 }]          | 30
          scenarios: [{ load: 1/1 }, { rate: 5, max-in-flight: 30 }, { rate: 6 }] | 30
          """)
  void aStatedLimitOfRequestsInFlightReplacesTheDefault(String keys, int expected) {
    assertThat(searches("operation: put, " + keys))
        .extracting(CapacityPlannerTest::maxInFlight)
        .containsExactly(expected);
    assertThat(warnings).isEmpty();
  }

  @Test
  void theLimitOfOneScenarioDoesNotApplyToAnother() {
    assertThat(
            searches(
                "rate: 5, scenarios: [{ operation: put, max-in-flight: 20 }, { operation: range }]"))
        .extracting(CapacityPlannerTest::maxInFlight)
        .containsExactly(20, 2000);
  }

  @Test
  void aLimitBelowTheConnectionsIsRaisedWithAWarning() {
    assertThat(searches("scenarios: [{ operation: put, load: 100/100 }]", "max-in-flight=20"))
        .extracting(CapacityPlannerTest::maxInFlight)
        .containsExactly(100);
    assertThat(warnings).singleElement().asString().contains("max-in-flight", "20", "100");
  }
}
