package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.summary.Summary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckPerfTest {
  private static final String PASSED =
      """
      $ etcdctl check perf --load=m
      PASS: Throughput is 962 writes/s
      PASS: Slowest request took 0.118000s
      PASS: Stddev is 0.012400s
      PASS
      """;

  private static final String FAILED = PASSED.replace("\nPASS\n", "\nFAIL\n");
  private static final String STALLED =
      FAILED.replace("PASS: Slowest request took 0.118", "Slowest request took too long: 2.310");

  /** From etcdctl 3.4.23, on a member whose database was full. */
  private static final String FULL =
      """
      $ etcdctl check perf
       60 / 60  100.00% 1m0s
      FAIL: too many errors
      FAIL: ERROR(etcdserver: mvcc: database space exceeded) -> 9000
      FAIL: Throughput too low: 1 writes/s
      PASS: Slowest request took 0.000000s
      PASS: Stddev is NaNs
      FAIL
      """;

  private static ScenarioResult row(String text) throws ImportException {
    return Fixtures.read("f", text, "members=3").rows().get(0);
  }

  private static Summary summary(String text, String... settings) throws ImportException {
    return Summary.of(Fixtures.result(List.of(Fixtures.read("f", text, settings))));
  }

  @Test
  void aCheckThatPassedBelowItsRateIsReportedAsPassed() throws ImportException {
    ScenarioResult row = row(PASSED);

    assertThat(Fixtures.codes(row)).containsExactly(Code.CHECK_PASSED);
    assertThat(summary(PASSED, "members=3").answer())
        .isEqualTo(row.verdict().findings().get(0).message() + ".")
        .contains("96%", "118 ms", "12.4 ms");
  }

  @ParameterizedTest
  @CsvSource({
    "PASS: Throughput is 962,FAIL: Throughput too low: 700,70%",
    "PASS: Slowest request took 0.118,Slowest request took too long: 2.310,2.31 s",
    "PASS: Stddev is 0.0124,Stddev too high: 0.2100,210 ms"
  })
  void eachCriterionFailsTheCheckEvenWithoutTheLastLine(String pass, String fail, String figure)
      throws ImportException {
    String text = PASSED.replace("\nPASS\n", "\n").replace(pass, fail);
    ScenarioResult row = row(text);

    assertThat(Fixtures.codes(row)).containsExactly(Code.CHECK_FAILED);
    assertThat(summary(text, "members=3").answer())
        .isEqualTo(row.verdict().findings().get(0).message() + ".")
        .contains(figure);
  }

  @Test
  void theLastLineFailsACheckWhoseErrorLinesAreMissing() throws ImportException {
    assertThat(Fixtures.codes(row(FAILED))).containsExactly(Code.CHECK_FAILED);
  }

  @Test
  void aCheckWithoutItsLastCriterionHasNoVerdict() throws ImportException {
    assertThat(Fixtures.codes(row(PASSED.substring(0, PASSED.indexOf("PASS: Stddev")))))
        .containsExactly(Code.CHECK_INCOMPLETE);
  }

  @Test
  void aFailedCleanupDoesNotFailTheCheck() throws ImportException {
    String cleanup =
        "\nFAIL: Cleanup failed during key deletion: ERROR(context deadline exceeded)\n";

    assertThat(Fixtures.codes(row(PASSED.replaceFirst("\n", cleanup))))
        .containsExactly(Code.CHECK_PASSED, Code.LEFT_BEHIND);
  }

  @Test
  void aCheckWithoutASuccessfulRequestHasNoThroughputOrLatency() throws ImportException {
    String logged = "\n" + "{\"level\":\"warn\"}\n".repeat(20_000);
    ScenarioResult row = row(FULL.replaceFirst("\n", logged));

    assertThat(Fixtures.codes(row)).containsExactly(Code.CHECK_FAILED, Code.ERRORS);
    assertThat(row.okPerSec()).isZero();
    assertThat(Fixtures.figures(row).maxNs()).isNull();
    assertThat(Fixtures.figures(row).errors()).isEqualTo(9000);
  }

  @Test
  void oneFailedRunLeadsTheSummaryOfRepeatedChecks() throws ImportException {
    String text = PASSED + STALLED + PASSED.replace("962", "970");

    assertThat(Fixtures.codes(row(text)))
        .containsExactly(Code.CHECK_PASSED, Code.CHECK_FAILED, Code.CHECK_PASSED);
    assertThat(summary(text, "members=3").answer()).contains("1 of 3", "2.31 s");
  }

  @Test
  void aComparisonOfChecksStatesEachVerdict() throws ImportException {
    Summary summary = summary("## 3 members\n" + PASSED + "## 5 members\n" + STALLED);

    assertThat(summary.answer() + summary.explanation()).contains("2.31 s", "118 ms");
  }
}
