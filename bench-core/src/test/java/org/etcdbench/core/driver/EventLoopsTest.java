package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventLoopsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "load: 1/1 | 64 | false | 1",
        "load: 100/100 | 2 | false | 1",
        "load: 100/100 | 4 | false | 2",
        "load: 100/100 | 4 | true | 1",
        "load: 2/2 | 64 | false | 1",
        "load: 10/10 | 64 | false | 5",
        "load: 100/100 | 64 | false | 16",
        "load: 100/100 | 32 | true | 8",
        "load: 10/1000 | 64 | false | 16",
        "rate: 500 | 16 | false | 1",
        "rate: 500, watchers: 100 | 16 | false | 6",
        "rate: 500, value-size: 1MiB | 16 | false | 4"
      })
  void growWithTheLoadAsFarAsThereAreCpus(String load, int cpus, boolean besideMembers, int loops)
      throws ProfileException {
    Scenario scenario =
        Profiles.parse(
                "p", "scenarios: [{ operation: put, " + load + " }]", List.of(), MemberNames.ours())
            .scenarios()
            .get(0);

    assertThat(
            EventLoops.of(
                scenario,
                OptionalLong.empty(),
                EventLoops.max(cpus, OptionalInt.empty(), besideMembers)))
        .isEqualTo(loops);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "conns: 16 | rate: 900 | rate: 1 | 1",
        "conns: 16 | rate: 900 | rate: 100 | 3",
        "load: 2/2 | share: 99.9 | share: 0.1 | 1",
        "load: 2/2 | share: 1 | share: 99 | 16",
        "load: 32/32 | share: 99.9 | share: 0.1 | 16"
      })
  void weighTheSizeOfEachCallByItsOwnRate(String load, String puts, String lists, int loops)
      throws ProfileException {
    String profile =
        """
        scenarios:
          - %s
            key-space: 500
            mix:
              - { operation: put, keys: small, %s }
              - { operation: list, keys: large, value-size: 8KiB, %s }
        """
            .formatted(load, puts, lists);
    Scenario mix = Profiles.parse("p", profile, List.of(), MemberNames.ours()).scenarios().get(0);

    assertThat(EventLoops.of(mix, OptionalLong.empty(), 16)).isEqualTo(loops);
  }

  @ParameterizedTest
  @CsvSource({"4, 1, 1", "9, 2, 2", "16, 9, 9", "64, 36, 16"})
  void useEveryCoreThatThePinnedGeneratorHasToItself(int cpus, int ownCores, int loops) {
    assertThat(EventLoops.max(cpus, OptionalInt.of(ownCores), true)).isEqualTo(loops);
  }

  @ParameterizedTest
  @CsvSource({"300, 1", "13000000, 8"})
  void growWithTheMeasuredSizeOfExistingKeys(long responseBytes, int loops)
      throws ProfileException {
    String profile = "scenarios: [{ operation: list, existing-keys: { prefix: a }, rate: 100 }]";
    Scenario scenario =
        Profiles.parse("p", profile, List.of(), MemberNames.ours()).scenarios().get(0);

    assertThat(EventLoops.of(scenario, OptionalLong.of(responseBytes), 16)).isEqualTo(loops);
  }
}
