package org.etcdbench.core.verdict.cause;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LargeRangesTest {
  private static Scenario scenario(String text) throws Exception {
    return Profiles.parse("p.yaml", "scenarios: [{ " + text + " }]", List.of(), MemberNames.ours())
        .scenarios()
        .get(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "operation: list, limit: 1300, value-size: 10KiB|large range responses, 12.7 MiB each",
        "mix: { range: 99, list: 1 }, value-size: 10KiB|large range responses, 4.9 MiB each",
        "operation: list, limit: 5, value-size: 10KiB|''",
        "mix: { range: 99.99, list: 0.01 }, value-size: 10KiB|''",
        "operation: put|''"
      })
  void namesAnswersOfMegabytesIfTheyAreMostOfAllBytes(String load, String evidence)
      throws Exception {
    assertThat(LargeRanges.of(scenario(load)).orElse("")).isEqualTo(evidence);
  }
}
