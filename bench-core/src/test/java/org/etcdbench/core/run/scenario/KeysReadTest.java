package org.etcdbench.core.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeysReadTest {
  private static Scenario list(String limit) throws ProfileException {
    String profile =
        "scenarios: [{ operation: list, existing-keys: { prefix: '' }, " + limit + " }]";
    return Profiles.parse("p.yaml", profile, List.of(), MemberNames.ours()).scenarios().get(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          limit: 100 | 65536 | 65537 | returned 100 keys;
          limit: 100 | 100   | 100   | returned 100 keys;
          limit: 100 | 0     | 1     | returned 0 to 1 keys instead of 100
          limit: 100 | 40    | 5000  | returned 40 to 100 keys instead of 100
          limit: 100 | 70    | 30    | returned 30 to 70 keys instead of 100
          members: 1 | 2000  | 2001  | returned 2,000 to 2,001 keys,
          """)
  void aReadReturnsTheLimitOrWhatTheStoreHas(String limit, long before, long after, String figures)
      throws ProfileException {
    assertThat(KeysRead.describe(list(limit), OptionalLong.of(before), OptionalLong.of(after)))
        .contains(figures);
  }

  @Test
  void aCountThatFailedGivesNoFigure() throws ProfileException {
    assertThat(KeysRead.describe(list("limit: 100"), OptionalLong.of(500), OptionalLong.empty()))
        .doesNotContainPattern("\\d");
  }
}
