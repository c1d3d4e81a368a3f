package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.BuiltInProfiles;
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

  @Test
  void eachRateHasItsOwnRowsForWatchersOfSingleKeys() throws ProfileException {
    List<Scenario> rows =
        scenarios("{ operation: watch, watch-keys: 2, rate: [10, 20] }").stream()
            .flatMap(test -> test.parts().stream())
            .toList();

    assertThat(rows).extracting(Scenario::id).hasSize(6).doesNotHaveDuplicates();
    assertThat(rows).extracting(Scenario::load).hasOnlyElementsOfType(OpenLoad.class);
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
        "{ operation: put, watch-keys: 5 }                     | watch-keys requires watchers",
        "{ operation: watch, watch-streams: 5 }                | watch-streams requires watch-keys",
        "{ operation: watch, watch-keys: 1, watch-streams: 11 } | watchers must be at least watch-streams",
        "{ operation: watch, watch-keys: 1, driver: jetcd }    | watch-keys requires the lean driver",
        "{ mix: { put: 50, range: 50 }, watchers: 1, watch-keys: 1 } | cannot be combined with mix",
        "{ operation: stm, watchers: 1 }                       | watchers requires",
        "{ operation: put, stm-locker: rpc }                   | apply only to stm",
        "{ operation: stm, stm-keys: 2, stm-writes: 3 }        | stm-writes must be 0..2",
        "{ operation: stm, stm-keys: 2, key-space: 1 }         | stm-keys must not exceed key-space",
        "{ operation: stm, stm-keys: 20, value-size: 1MiB }    | would be larger than",
        "{ operation: stm, key-order: hot }                    | key-order uniform",
        "{ operation: stm, driver: loopback }                  | stm requires the lean driver",
        "{ operation: put, compact-keep: 5 }                   | compact-keep requires compact-interval",
        "{ operation: put, compact-interval: 1ms }             | compact-interval must be between",
        "{ operation: history, compact-interval: 1s }          | cannot be combined with history",
        "{ operation: put, compact-interval: 1s, driver: loopback } | requires an etcd cluster",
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
