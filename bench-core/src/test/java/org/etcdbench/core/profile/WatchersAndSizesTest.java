package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.text.BuiltInProfiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchersAndSizesTest {
  private static List<Scenario> scenarios(String entries) throws ProfileException {
    return TestProfiles.plan("scenarios: [" + entries + "]").scenarios();
  }

  @Test
  void watchersHaveARowForTheFirstTheMedianAndTheLast() throws ProfileException {
    assertThat(scenarios("{ operation: put, watchers: [0, 1, 2, 100] }"))
        .extracting(scenario -> scenario.parts().size())
        .containsExactly(0, 1, 2, 3);
  }

  @ParameterizedTest
  @CsvSource({"1GB, 1000000", "1.5 MB, 1500", "1MiB, 1049"})
  void aKeySpaceMayBeASize(String size, long keys) throws ProfileException {
    assertThat(
            scenarios("{ operation: range, value-size: 992, key-space: " + size + " }")
                .get(0)
                .data()
                .keySpace())
        .isEqualTo(keys);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{ operation: put, watchers: 1, value-size: 8 } | value-size must be >= 24",
        "{ operation: put, watchers: 100001 } | watchers must be 0..100000",
        "{ operation: watch, driver: loopback } | watchers require an etcd cluster",
        "{ operation: range, watchers: 5 } | watchers",
        "{ operation: watch, rewatch: never } | rewatch",
        "{ operation: range, key-space: 2gb } | a size like 500MiB or 2GB",
        "{ mix-name: a, mix: [{ operation: put, rate: 1 }] }, { mix-name: a, mix: [{ operation: put,"
            + " rate: 1 }, { operation: range, rate: 1 }] } | would identify two different result rows"
      })
  void rejectsInvalidSettings(String entries, String message) {
    assertThatThrownBy(() -> scenarios(entries))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining(message);
  }

  @Test
  void kubernetesMakesTheCallsOfTheApiServerAloneAndHasOtherRowsAtEachSize()
      throws ProfileException {
    List<Scenario> sizes =
        Profiles.parse(
                "kubernetes",
                BuiltInProfiles.text("kubernetes").orElseThrow(),
                List.of(ProfileOverride.parse("nodes=100,1000,5000")),
                MemberNames.ours())
            .scenarios();

    List<Scenario> rows = sizes.stream().flatMap(size -> size.parts().stream()).toList();
    assertThat(sizes).hasSize(3);
    assertThat(rows).extracting(Scenario::id).doesNotHaveDuplicates();
    assertThat(rows)
        .extracting(row -> row.operation().method())
        .containsOnly("Txn", "Range", "Watch");
    assertThat(rows).extracting(Scenario::consistency).doesNotContain(Consistency.SERIALIZABLE);
  }
}
