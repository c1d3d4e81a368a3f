package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TooFewRunsTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "writes, --runs 5",
    "writes -p runs=2, -p runs=5",
    "writes --max-time 50s, --max-time",
    "regression --runs 1, --runs 5"
  })
  void aComparisonAnnouncesTooFewRunsWithTheOptionThatAddsMore(String arguments, String option) {
    assertThat(dryRun(arguments + " --against etcd.env.GOGC=50"))
        .containsPattern("WARNING: too few runs.* " + option);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "writes --against etcd.env.GOGC=50 --runs 4",
        "writes --against etcd.env.GOGC=50 --max-time 30m",
        "regression --against etcd.env.GOGC=50 --runs 2",
        "writes -p etcd.env.GOGC=50,100",
        "writes"
      })
  void thereIsNoWarningWithEnoughRunsOrWithoutADecision(String arguments) {
    assertThat(dryRun(arguments)).doesNotContain("too few runs");
  }

  private String dryRun(String arguments) {
    return CliRun.runBare(("run " + arguments + " --dry-run --out " + directory).split(" ", -1))
        .endsWith(ExitCode.OK)
        .err();
  }
}
