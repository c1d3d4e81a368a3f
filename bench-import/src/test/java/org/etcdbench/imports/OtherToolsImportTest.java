package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.ScenarioKey;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherToolsImportTest {
  private static final String FAILED_CHECK =
      """
      user@host:~$ etcdctl check perf \\
        --load='xl'
      FAIL: too many errors
      FAIL: ERROR(etcdserver: too many requests) -> 30
      FAIL: ERROR(context deadline exceeded) -> 12
      FAIL: Throughput too low: 5200 writes/s
      Slowest request took too long: 2.500000s
      Stddev too high: 0.200000s
      FAIL
      """;

  private static final String DBTESTER =
      """
      ,etcd-v3.4.1-go1.12,etcd-tip-go1.13,zetcd-go1.12
      TOTAL-REQUEST-NUMBER,"1,000,000","1,000,000",5
      MAX-THROUGHPUT,"40,000 req/sec","41,000 req/sec",5 req/sec
      AVG-THROUGHPUT,"35,258 req/sec",900 req/sec,5 req/sec
      AVG-LATENCY,28.2625 ms,3.1000 ms,5 ms
      Latency p99.9,150.5 ms,9.5 ms,5 ms
      CLIENT-ERROR-COUNT,0,"2,000",5
      """;

  @Test
  void aFailedCheckHasItsLoadItsErrorsAndNoInventedLatency() throws ImportException {
    ScenarioResult row = Fixtures.read("f", FAILED_CHECK, "members=3").rows().get(0);

    assertThat(Fixtures.figures(row))
        .isEqualTo(new ImportedFigures(null, 5200.0, null, 42L, null, null, 2.5e9, Map.of(), 0));
    assertThat(row.scenario().load())
        .isEqualTo(new OpenLoad(1000, new Rate.Constant(15_000), Arrival.CONSTANT, 1000));
    assertThat(row.verdict().label()).isEqualTo("ERRORS");
  }

  @ParameterizedTest
  @CsvSource({"etcdctl check perf,150", "etcdctl check perf --load=l,", "output:,"})
  void aPassedCheckHasARateOnlyFromACommandThatFits(String command, @Nullable String rate)
      throws ImportException {
    ScenarioResult row =
        Fixtures.read(
                "f",
                command
                    + "\nPASS: Throughput is 151 writes/s\nPASS: Slowest request took 0.012000s\n",
                "members=3")
            .rows()
            .get(0);

    assertThat(row.key(ScenarioKey.RATE)).isEqualTo(Optional.ofNullable(rate));
    assertThat(row.verdict().valid()).isTrue();
  }

  @Test
  void aTruncatedCheckIsRefused() {
    assertThatThrownBy(
            () ->
                Fixtures.read(
                    "f", FAILED_CHECK.substring(0, FAILED_CHECK.indexOf("500000s")), "members=3"))
        .hasMessageContaining("truncated");
  }

  @Test
  void eachEtcdColumnOfDbtesterIsARow() throws ImportException {
    ImportedFile file = Fixtures.read("f", DBTESTER, "members=3", "operation=put");

    assertThat(file.rows())
        .extracting(
            row -> row.scenario().variant(),
            row -> Fixtures.figures(row).okPerSec(),
            row -> Fixtures.figures(row).errors())
        .containsExactly(
            tuple("etcd-v3.4.1-go1.12", 35_258.0, 0L), tuple("etcd-tip-go1.13", 900.0, 2000L));
    assertThat(file.warnings())
        .anyMatch(warning -> warning.contains("'zetcd-go1.12', which is not etcd"));
  }

  @Test
  void aRedirectedCheckHasItsThroughputBehindAMinuteOfProgressBars() throws ImportException {
    String bars = "30 / 60 [------->_______] 50.00% 1 p/s".repeat(300);
    String text =
        "$ etcdctl check perf\n"
            + bars
            + "PASS: Throughput is 150 writes/s\nPASS: Slowest request took 0.020000s\n";

    ImportedFile file = Fixtures.read("f", text, "members=3");

    assertThat(Fixtures.figures(file.rows().get(0)))
        .isEqualTo(new ImportedFigures(null, 150.0, null, 0L, null, null, 2e7, Map.of(), 0));
    assertThat(file.warnings()).isEmpty();
  }
}
