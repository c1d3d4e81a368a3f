package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.util.BuiltInProfiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class GentleLoadTest {

  static Collection<String> builtIn() {
    return BuiltInProfiles.names();
  }

  @ParameterizedTest
  @MethodSource("builtIn")
  void limitsEveryTestToFiftyRaftEntriesPerSecondAndFindsNothingHeavy(String profile) {
    Plan plan = TestProfiles.gentle(profile);

    assertThat(plan.scenarios())
        .isNotEmpty()
        .allSatisfy(
            scenario -> {
              OpenLoad load = (OpenLoad) scenario.load();
              assertThat(load.peakPerSec() * Math.max(1, scenario.sent().operation().raftEntries()))
                  .isBetween(48.0, 50.0);
              assertThat(load.conns()).isEqualTo(3);
              assertThat(((IterationLength.Time) scenario.measurement().length()).duration())
                  .isEqualTo(
                      scenario.operation().endsLeasesAtOnce()
                          ? scenario.ttl()
                          : Duration.ofSeconds(10));
            });
    assertThat(HeavyLoad.inTurn(plan, List.of())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "watch, watchers=100000, '100,000 watchers'",
    "watch, conns=500, connections",
    "locks, key-space=5000, '5,000 leases'",
    "quick, value-size=512KiB, MiB/s of data",
    "kubernetes, nodes=1000, a prefill of"
  })
  void countsWatchersConnectionsLeasesAndBytesAsLoad(
      String profile, String override, String excess) {
    assertThat(HeavyLoad.inTurn(TestProfiles.gentle(profile, override), List.of()))
        .anyMatch(part -> part.text().contains(excess));
  }

  @Test
  void keepsTheUsersOverrides() {
    assertThat(
            TestProfiles.gentle("quick", "conns=7", "measurement.time=2s", "value-size=1KiB")
                .scenarios())
        .allSatisfy(
            scenario -> {
              assertThat(scenario.load().conns()).isEqualTo(7);
              assertThat(scenario.data().valueSizeBytes()).isEqualTo(1024);
              assertThat(scenario.measurement().length())
                  .isEqualTo(new IterationLength.Time(Duration.ofSeconds(2)));
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"load=1/1", "clients=5", "rate=2000"})
  void givesWayToALoadThatIsStated(String override) {
    assertThat(GentleLoad.isStated(TestProfiles.builtIn("quick", "value-size=1", override)))
        .isTrue();
    assertThat(GentleLoad.isStated(TestProfiles.builtIn("quick", "value-size=1", "conns=3")))
        .isFalse();
  }

  @Test
  void namesTheAlternativesToANumberOfRequests() {
    assertThatThrownBy(() -> TestProfiles.gentle("quick", "measurement.requests=10"))
        .isInstanceOf(RunRefusedException.class)
        .hasMessageContainingAll("50 requests/s", "-p measurement.time", "--saturate");
  }

  @Test
  void letsOnlyFiftyLeasesExpireAtOnce() {
    assertThat(TestProfiles.gentle("locks").scenarios())
        .filteredOn(test -> test.operation() == Operation.EXPIRY)
        .singleElement()
        .satisfies(test -> assertThat(test.data().keySpace()).isEqualTo(50));
  }
}
