package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnKeysTest {
  /** Two runs of 1,000 requests, of which half write pairs of 1,000 bytes with their overhead. */
  private static OwnKeys own(String range, long keySpace, boolean kept) throws ProfileException {
    String profile =
        """
        runs: 2
        warmup: { iterations: 0 }
        measurement: { iterations: 1, total: 1000 }
        scenarios:
          - mix:
              - { operation: list, share: 50, existing-keys: { %s } }
              - { operation: put, share: 50, key-size: 10, value-size: 890, key-space: %d }
        """
            .formatted(range, keySpace);
    Plan plan = Profiles.parse("p.yaml", profile, List.of(), MemberNames.ours());
    Scenario test = plan.scenarios().get(0);
    return OwnKeys.seenBy(test.kinds().get(0), test, plan, kept);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          prefix: ''                  | 7       | 7
          prefix: ''                  | 1000000 | 500
          prefix: /                   | 7       | 7
          prefix: /etcd-bench/2       | 7       | 7
          key: /a, end: /z            | 7       | 7
          prefix: /registry/          | 7       | 0
          key: /a, end: /etcd-bench/  | 7       | 0
          key: /a                     | 7       | 0
          """)
  void countsTheWrittenKeysThatLieInTheRange(String range, long keySpace, long keys)
      throws ProfileException {
    assertThat(own(range, keySpace, false).keys()).isEqualTo(keys);
  }

  @Test
  void keptKeysAddUpOverRuns() throws ProfileException {
    assertThat(own("prefix: ''", 7, true).keys()).isGreaterThanOrEqualTo(14);
  }

  @ParameterizedTest
  @CsvSource({"100,100000", "9223372036854775807,500000", "0,0"})
  void aResponseHasAtMostTheLimitOfThem(long limit, long bytes) throws ProfileException {
    assertThat(own("prefix: ''", 1_000_000, false).bytes(limit)).isEqualTo(bytes);
  }
}
