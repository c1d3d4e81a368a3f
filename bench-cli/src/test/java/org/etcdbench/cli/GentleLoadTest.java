package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class GentleLoadTest {

  private static Plan read(Path profile, List<String> given) throws ProfileException {
    List<String> all = new ArrayList<>(given);
    all.add("members=3");
    all.addAll(GentleLoad.overrides(given, 3));
    return Profiles.read(
        profile, all.stream().map(ProfileOverride::parse).toList(), MemberNames.ours());
  }

  static Stream<Path> shipped() {
    return Repo.list(Repo.root().resolve("profiles")).stream();
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void makesEachTestOfEachShippedProfileAnOpenLoadOfFiftyRequestsPerSecond(Path profile)
      throws ProfileException {
    assertThat(read(profile, List.of()).scenarios())
        .isNotEmpty()
        .allSatisfy(
            scenario -> {
              OpenLoad load = (OpenLoad) scenario.load();
              assertThat(load.rate()).isEqualTo(new Rate.Constant(50));
              assertThat(load.conns()).isEqualTo(3);
              assertThat(scenario.measurement().length())
                  .isEqualTo(new IterationLength.Time(Duration.ofSeconds(10)));
            });
  }

  @Test
  void leavesWhatTheUserSays() throws ProfileException {
    Path quick = Repo.root().resolve("profiles").resolve("quick.yaml");

    Plan plan = read(quick, List.of("conns=7", "measurement.time=2s", "value-size=1KiB"));

    assertThat(plan.scenarios())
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
    assertThat(GentleLoad.isStated(List.of("value-size=1", override))).isTrue();
    assertThat(GentleLoad.isStated(List.of("value-size=1", "conns=3"))).isFalse();
  }

  @Test
  void saysWhatGoesWithItInsteadOfANumberOfRequests() {
    assertThatThrownBy(() -> GentleLoad.overrides(List.of("measurement.requests=10"), 3))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("50 requests/s")
        .hasMessageContaining("-p measurement.time")
        .hasMessageContaining("--saturate");
  }

  @Test
  void letsNoMoreLeasesEndAtOnceThanItSendsRequestsInASecond() throws ProfileException {
    Plan locks = read(Repo.root().resolve("profiles/locks.yaml"), List.of());

    assertThat(GentleLoad.fewerLeases(List.of(), locks)).contains("key-space=50");
    assertThat(GentleLoad.fewerLeases(List.of("key-space=900"), locks)).isEmpty();
  }
}
