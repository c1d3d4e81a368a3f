package org.etcdbench.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares by the settings that results store only as a part of the variant. */
class VariantSettingsTest {
  private static BenchResult result(String entry) throws ProfileException {
    ResultSamples samples = new ResultSamples();
    String text =
        "{ measurement: { iterations: 1, requests: 100 }, scenarios: [{ " + entry + " }] }";
    for (Scenario test :
        Profiles.parse("p.yaml", text, List.of(), MemberNames.ours()).scenarios()) {
      samples.row(test, 3, test.compaction() == null ? 1 : 2);
    }
    return samples.build();
  }

  private static String shape(Comparison comparison) {
    return comparison.groups().stream()
        .map(
            group ->
                group.rows().stream().map(Comparison.Row::value).collect(Collectors.joining(" ")))
        .collect(Collectors.joining("; "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          operation: put, compact-interval: [none, 1s, 5s]                   | compact_interval | none 1s 5s
          operation: put, compact-interval: 1s, compact-keep: [100, 10]      | compact_keep     | 10 100
          operation: [put, stm], compact-interval: [none, 1s]                | compact_interval | none 1s; none 1s
          operation: stm, stm-isolation: [serializable, read-committed]      | stm_isolation    | serializable read-committed
          operation: stm, stm-keys: [4, 1]                                   | stm_keys         | 1 4
          operation: stm, stm-keys: [1, 4], stm-writes: [0, 1]               | stm_keys         | 1 4; 1 4
          operation: stm, stm-keys: 4, stm-writes: [0, 4]                    | stm_writes       | 0 4
          operation: txn, txn-puts: [1, 16]                                  | txn_puts         | 1 16
          operation: put, members: [3, 5], compact-interval: [none, 1s]      | members          | 3 5; 3 5
          operation: [put, stm], stm-isolation: [serializable, read-committed] | members        | 3; 3; 3
          operation: put, compact-interval: 1s                               | members          | 3
          """)
  void theDefaultKeyIsOneThatComparesTestsAndOmitsNone(String entry, String key, String groups)
      throws ProfileException {
    Comparison comparison = DefaultComparison.of(result(entry));

    assertThat(comparison.key().label()).isEqualTo(key);
    assertThat(shape(comparison)).isEqualTo(groups);
  }

  @Test
  void anotherVaryingSettingSeparatesAndNamesTheGroups() throws ProfileException {
    BenchResult result =
        result("operation: stm, stm-locker: [none, rpc], compact-interval: [none, 1s]");

    Comparison comparison = Comparison.by(ComparedKey.parse("compact-interval"), List.of(result));

    assertThat(shape(comparison)).isEqualTo("none 1s; none 1s");
    assertThat(comparison.groups())
        .extracting(Comparison.Group::label)
        .containsExactly("stm leader 1/1 stm_locker=none", "stm leader 1/1 stm_locker=rpc");
  }

  @Test
  void twoResultsAreComparedByASetting() throws ProfileException {
    List<BenchResult> results =
        List.of(result("operation: put"), result("operation: put, compact-interval: 1s"));

    assertThat(shape(Comparison.by(ComparedKey.parse("compact_interval"), results)))
        .isEqualTo("none 1s");
  }

  @Test
  void aVariantThatIsOnlyATextIsNotTakenForATestWithoutCompaction() {
    Scenario labeled = ScenarioBuilder.copyOf(ResultSamples.put(3)).variant("tuned").build();
    BenchResult result = new ResultSamples().row(labeled, 3, 1).build();

    assertThat(Comparison.by(ComparedKey.parse("compact_interval"), List.of(result)).groups())
        .isEmpty();
  }
}
