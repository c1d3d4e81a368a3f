package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A dry run names the targets that its plan cannot check. */
class UncheckedTargetsTest {

  @ParameterizedTest
  @CsvSource({
    "put.p99<50ms, pairing=side-by-side, 2",
    "qps>100, pairing=side-by-side, 2",
    "errors<1%, pairing=side-by-side, 0",
    "put.p99<50ms, pairing=alternating, 0"
  })
  void targetsForSpeedAreRefusedOnlyIfBuildsCompete(String target, String pairing, int code) {
    dryRun("regression --against etcd.env.GOGC=70 -p " + pairing + " --slo " + target)
        .endsWith(code);
  }

  @Test
  void aTargetWithoutATestIsNamed() {
    assertThat(dryRun("writes --slo range.p50<5ms --slo put.p50<5ms").endsWith(ExitCode.OK).err())
        .contains("range.p50<5ms")
        .doesNotContain("put.p50<5ms");
  }

  @Test
  void theSuggestedRunsGiveAPercentileEnoughRequests() {
    String few =
        "writes -p rate=50 -p measurement.iterations=1 -p measurement.time=3s --slo p99<9ms";

    assertThat(dryRun(few + " --runs 2").err()).contains("p99<9ms", "300", "--runs 7");
    assertThat(dryRun(few + " --runs 7").err()).doesNotContain("p99<9ms");
  }

  private static CliRun dryRun(String options) {
    List<String> words = new ArrayList<>(List.of("run", "--dry-run", "--allow-other-etcd"));
    words.addAll(List.of(options.split(" ", -1)));
    return CliRun.runBare(words.toArray(String[]::new));
  }
}
