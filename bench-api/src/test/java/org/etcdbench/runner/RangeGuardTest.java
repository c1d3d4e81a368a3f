package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.OptionalLong;
import org.etcdbench.cluster.RangeSurvey;
import org.etcdbench.cluster.StoreSize;
import org.etcdbench.core.scenario.Scenario;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangeGuardTest {
  private static final long MIB = 1 << 20;

  private static RangeGuard guard(
      String operation, String load, long inUseMib, @Nullable Long keys, boolean allowed) {
    String range = operation.equals("range") ? "key: a" : "prefix: a";
    Scenario test =
        TestProfiles.plan(
                "members: 3\nscenarios: [{ operation: %s, existing-keys: { %s }, %s }]"
                    .formatted(operation, range, load))
            .scenarios()
            .get(0);
    StoreSize store =
        new StoreSize(inUseMib * MIB, keys == null ? OptionalLong.empty() : OptionalLong.of(keys));
    return new RangeGuard(test, test, new OwnKeys(List.of()), store, allowed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          list  | load: 1/16                 | 16  | 5000    | false | BOUND
          list  | load: 1/16                 | 17  | 5000    | false | MEASUREMENT
          list  | load: 1/1                  | 200 | 5000    | false | MEASUREMENT
          list  | load: 1/16                 | 900 | 100000  | false | MEASUREMENT
          list  | load: 1/16                 | 900 | 100001  | false | MEASUREMENT_AFTER_CONSENT
          list  | load: 1/16                 | 32  |         | false | MEASUREMENT
          list  | load: 1/16                 | 33  |         | false | MEASUREMENT_AFTER_CONSENT
          list  | load: 1/16                 | 900 | 1000000 | true  | BOUND
          count | load: 1/16                 | 900 | 1000000 | false | BOUND
          range | load: 1/16                 | 900 | 1000000 | false | MEASUREMENT
          list  | rate: 1, max-in-flight: 4  | 1   | 10      | false | BOUND
          list  | rate: 50, max-in-flight: 4 | 1   | 10      | false | MEASUREMENT
          """)
  void measuresOnlyIfNoBoundDecidesAndALargeStoreOnlyAfterConsent(
      String operation,
      String load,
      long inUseMib,
      @Nullable Long keys,
      boolean allowed,
      RangeGuard.Basis basis) {
    assertThat(guard(operation, load, inUseMib, keys, allowed).basis()).isEqualTo(basis);
  }

  @Test
  void refusesAMeasuredRangeOnlyIfItsConcurrentReadsExceedTheLimit() {
    RangeGuard guard = guard("list", "load: 1/16", 60, 5_000L, false);

    assertThat(guard.measured(new RangeSurvey.Size(5_000, 16 * MIB, true)).responseBytes())
        .isEqualTo(16 * MIB);
    assertThatThrownBy(() -> guard.measured(new RangeSurvey.Size(5_000, 16 * MIB + 1, true)))
        .isInstanceOf(RunRefusedException.class);
  }

  @Test
  void aSlowRateIsHeavyIfItReadsLargeRanges() {
    RangeGuard guard = guard("list", "rate: 1, max-in-flight: 4", 900, 10L, false);

    assertThat(guard.measured(new RangeSurvey.Size(10, 2 * MIB, true)).excess()).isEmpty();
    assertThat(guard.measured(new RangeSurvey.Size(10, 3 * MIB, true)).excess())
        .extracting(Excess::kind)
        .containsExactly(Excess.Kind.DATA_RATE);
  }

  @ParameterizedTest
  @CsvSource({"list, false", "list, true", "count, false"})
  void anyRangeReadOfALargeStoreNeedsConsent(String operation, boolean allowed) {
    assertThat(guard(operation, "rate: 1", 900, 1_000_000L, allowed).unmeasured().excess())
        .extracting(Excess::kind)
        .contains(Excess.Kind.LONG_READS);
  }
}
