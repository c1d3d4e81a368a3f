package org.etcdbench.diagnose.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.diagnose;
import static org.etcdbench.diagnose.evidence.DiagnoserTest.serious;

import java.util.List;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.ClusterDiagnosis;
import org.etcdbench.diagnose.rules.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hashes in tables and text, which lack the compacted revision. */
class HashTablesTest {
  private static final String DIFFERENT = "a:2379, 5, 9\nb:2379, 6, 9\nc:2379, 5, 9\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        DIFFERENT,
        "| ENDPOINT | HASH | HASH REVISION |\n| a:2379 | 5 | 9 |\n| b:2379 | 6 | 9 |\n| c:2379 | 5 | 9 |",
        "$ etcdctl endpoint hashkv --rev 9\na:2379, 5\nb:2379, 6\nc:2379, 5"
      })
  void warnsAndAsksForJsonIfHashesOfOneRevisionDiffer(String output) throws Exception {
    List<Problem> problems = diagnose(output).problems();

    assertThat(problems)
        .extracting(Problem::code, Problem::severity, Problem::members)
        .containsExactly(tuple("corruption", Severity.WARNING, List.of("b:2379")));
    assertThat(problems.get(0).advice()).contains("-w json").doesNotContain("remove");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a:2379, 5, 9\nb:2379, 6, 10",
        "a:2379, 5, 0\nb:2379, 6, 0",
        "a:2379, 5\nb:2379, 6"
      })
  void hashesOfDifferentOrUnknownRevisionsAreNotChecked(String output) throws Exception {
    ClusterDiagnosis diagnosis = diagnose(output);

    assertThat(diagnosis.problems()).isEmpty();
    assertThat(diagnosis.gaps()).anyMatch(gap -> gap.how().contains("hashkv"));
  }

  @Test
  void equalHashesEndAnEarlierDifference() throws Exception {
    assertThat(serious(diagnose(DIFFERENT + DIFFERENT.replace('6', '5')))).isEmpty();
  }

  @Test
  void aLaterTableDoesNotWeakenADifferenceInJson() throws Exception {
    String json =
        """
        [{"Endpoint":"a:2379","HashKV":{"hash":1,"compact_revision":2,"hash_revision":4}},
        {"Endpoint":"b:2379","HashKV":{"hash":2,"compact_revision":2,"hash_revision":4}}]
        """;

    assertThat(diagnose(json + DIFFERENT).problems())
        .extracting(Problem::code, Problem::severity)
        .containsExactly(tuple("corruption", Severity.CRITICAL));
  }
}
