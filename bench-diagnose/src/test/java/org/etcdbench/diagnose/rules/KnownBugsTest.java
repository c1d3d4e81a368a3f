package org.etcdbench.diagnose.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownBugsTest {
  @ParameterizedTest
  @CsvSource({
    "3.4.38, 3.4.42",
    "3.4.41, 3.4.42",
    "3.5.23, 3.5.28",
    "3.5.27, 3.5.28",
    "3.6.5, 3.6.9",
    "3.6.8, 3.6.9"
  })
  void staleReadsAreANoteUntilTheirFix(String version, String fixed) {
    Problem problem = KnownBugs.of(Source.STATUS, "m1", version).orElseThrow();

    assertThat(problem.code()).isEqualTo("data-bug");
    assertThat(problem.severity()).isEqualTo(Severity.NOTE);
    assertThat(problem.title()).contains("stale reads");
    assertThat(problem.sentences()).singleElement().asString().contains(fixed);
    assertThat(KnownBugs.of(Source.STATUS, "m1", fixed)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"3.5.5, WARNING", "3.5.22, NOTE"})
  void aBugThatDamagesDataTakesPrecedence(String version, Severity severity) {
    assertThat(KnownBugs.of(Source.STATUS, "m1", version).orElseThrow())
        .extracting(Problem::title, Problem::severity)
        .containsExactly(Fault.DATA_BUG.title(), severity);
  }
}
