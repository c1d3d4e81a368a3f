package org.etcdbench.core.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.OverheadSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverheadChecksTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "slow decryption at 10/s, timeout: 5s, 1000, 32, 29, GENERATOR_DOMINATES",
    "slow decryption at 1/s, timeout: 5s, 100, 32, 31, GENERATOR_DOMINATES",
    "a list of 13 MB, timeout: 5s, 1000, 57, 31, GENERATOR_OVERHEAD",
    "the same from a slow member, timeout: 5s, 300, 300, 31,",
    "50 writes/s, timeout: 5s, 5000, 2.1, 0.9,",
    "small reads on loopback, timeout: 5s, 300000, 0.3, 0.15,",
    "idle between rare requests, timeout: 5s, 10, 4, 20,",
    "idle with frequent checks for timeouts, timeout: 100ms, 100, 4, 50,",
    "idle with many connections, conns: 1000, 100, 4, 15,",
    "busy with events, watchers: 100, 1000, 32, 29,"
  })
  void reportsWorkThatIsALargePartOfTheLatency(
      String name, String setting, int requests, double latencyMs, double driverMs, Code expected)
      throws Exception {
    Scenario test =
        Profiles.parse(
                "p",
                "scenarios: [{ operation: put, rate: 10, " + setting + " }]",
                List.of(),
                MemberNames.ours())
            .scenarios()
            .get(0);

    ScenarioResult row =
        new Judge(0, false)
            .judge(test, List.of(OverheadSamples.run(requests, latencyMs, driverMs)));

    assertThat(row.verdict().findings())
        .as(name)
        .extracting(Finding::code)
        .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
  }
}
