package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TooFewRunsTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "writes --runs 3, --runs 5",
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
        "writes --against etcd.env.GOGC=50",
        "writes --against etcd.env.GOGC=50 --runs 4",
        "writes --against etcd.env.GOGC=50 --max-time 30m",
        "regression --against etcd.env.GOGC=50 --runs 2",
        "writes -p etcd.env.GOGC=50,100",
        "writes"
      })
  void thereIsNoWarningWithEnoughRunsOrWithoutADecision(String arguments) {
    assertThat(dryRun(arguments)).doesNotContain("too few runs");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run writes                                                             | 3
          run writes --against etcd.env.GOGC=50                                  | 5
          run writes --against etcd.env.GOGC=50 --runs 2                         | 2
          run writes --against etcd.env.GOGC=50 -p runs=3                        | 3
          run writes --against etcd.env.GOGC=50 --max-time 50s                   | 1
          run writes --etcd-version 3.5.16,3.5.30                                | 5
          run writes -p etcd.env.GOGC=50,100                                     | 5
          run quick --etcd-version 3.5.16,3.5.30                                 | 5
          run cluster-size --against etcd.env.GOGC=50                            | 8
          run writes --against etcd.env.GOGC=50 -p max-time=50s                  | 1
          run regression --etcd-version 3.4,3.5,3.6 -p warmup.time=60s           | 5
          run storage --etcd-version 3.5.16,3.5.30 -p db-size=8MiB,16MiB         | 3
          disturb failures                                                       | 1
          disturb failures --etcd-version 3.5.16,3.5.30                          | 6
          disturb failures --etcd-version 3.5.16,3.5.30 --runs 2                 | 2
          disturb failures --event kill-leader@5s --against etcd.env.GOGC=50     | 5
          """)
  void aComparisonPlansEnoughRunsUnlessTheUserStatesANumber(String command, int runs) {
    assertThat(planned(command).out()).containsPattern(" x " + runs + " runs?\\b");
  }

  @Test
  void theRunsInTheUsersOwnFileAreAStatedNumber() throws IOException {
    Path own = directory.resolve("own.yaml");
    Files.writeString(own, "runs: 3\nscenarios:\n  - operation: put\n");

    CliRun run = planned("run " + own + " --against etcd.env.GOGC=50");

    assertThat(run.out()).contains(" x 3 runs");
    assertThat(run.err()).contains("too few runs");
  }

  private String dryRun(String arguments) {
    return planned("run " + arguments).err();
  }

  private CliRun planned(String command) {
    return CliRun.runBare((command + " --dry-run --out " + directory).split(" ", -1))
        .endsWith(ExitCode.OK);
  }
}
