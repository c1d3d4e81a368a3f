package org.etcdbench.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.imports.ImportedSamples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportMatchingTest {
  private static final ComparedKey BY_RESULT = new ComparedKey.OfResult();

  /** Puts of 256 bytes to the leader with one client, and linearizable reads with 100. */
  private static final BenchResult OURS =
      new ResultSamples()
          .row(ResultSamples.put(3), 2, 1.6)
          .row(ResultSamples.range(3, Consistency.LINEARIZABLE), 2, 4.8)
          .row(ResultSamples.range(3, Consistency.SERIALIZABLE), 2, 2.4)
          .build();

  private static List<BenchResult> withOurs(String table, String... settings) {
    return List.of(ImportedSamples.result(table.replace(';', '\n'), settings), OURS);
  }

  private static List<Double> comparedRates(List<BenchResult> results) {
    return ComparedRows.of(ImportMatching.by(BY_RESULT, results).shared())
        .filter(row -> row.result().importedRow().isPresent())
        .map(row -> row.result().okPerSec())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          op,clients,qps;put,1,10 | true
          op,clients,key space,qps;put,1,1,10 | true
          op,consistency,qps;range,serializable,10 | true
          op,clients,qps;put,2,10 | false
          op,value size,qps;put,512,10 | false
          op,rate,qps;put,10,10 | false
          op,variant,qps;put,tuned,10 | false
          op,driver,qps;put,jetcd,10 | false
          op,consistency,key space,qps;range,serializable,1,10 | false
          """)
  void matchesRowsUnlessAKnownKeyDiffers(String table, boolean matches) {
    assertThat(comparedRates(withOurs(table, "members=3"))).hasSize(matches ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          op,clients,qps;range,100,10 | CONSISTENCY
          op,key space,qps;put,1,10;put,2,20 | KEY_SPACE
          """)
  void guessesNoCounterpartIfSeveralCouldMatch(String table, ScenarioKey key) {
    List<BenchResult> results = withOurs(table, "members=3");

    assertThat(comparedRates(results)).isEmpty();
    assertThat(Omission.of(ImportMatching.by(BY_RESULT, results), results))
        .filteredOn(omission -> omission.source() == 0)
        .isNotEmpty()
        .allMatch(
            omission ->
                omission.reason() == Omission.Reason.AMBIGUOUS
                    && omission.keys().equals(List.of(key)));
  }

  @Test
  void prefersTheRowThatStatesMore() {
    assertThat(comparedRates(withOurs("op,target,qps;put,-,10;put,leader,20", "members=3")))
        .containsExactly(20.0);
  }

  @Test
  void joinsSeveralImportsWithOneMeasuredResult() {
    List<BenchResult> results =
        List.of(
            ImportedSamples.result("op,clients,qps\nput,1,10", "members=3"),
            OURS,
            ImportedSamples.result("op,conns,qps\nput,1,20", "members=3"));

    assertThat(ImportMatching.by(BY_RESULT, results).shared().groups())
        .singleElement()
        .satisfies(
            group ->
                assertThat(group.rows())
                    .extracting(Comparison.Row::source)
                    .containsExactly(0, 1, 2));
  }

  @Test
  void namesOnceWhatIsUnknownAndWhatDiffers() {
    List<BenchResult> results =
        withOurs(
            "op,consistency,key space,qps;put,-,1,10;range,serializable,-,20",
            "members=3",
            "etcd_version=3.4.23");

    assertThat(ImportLimits.warnings(ImportMatching.by(BY_RESULT, results), results))
        .satisfiesExactly(
            unknown ->
                assertThat(unknown).containsOnlyOnce("clients").containsOnlyOnce("value_size"),
            differing ->
                assertThat(differing)
                    .contains("key_space: 1 against 100000")
                    .containsOnlyOnce("3.4.23 against 3.6.4"));
  }
}
