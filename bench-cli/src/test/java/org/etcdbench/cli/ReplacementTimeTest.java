package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time that a dry run allows for replacing spoiled runs. */
class ReplacementTimeTest {
  private static final Pattern ADDED = Pattern.compile("can add ([\\d:]+)");

  @ParameterizedTest
  @CsvSource({
    "regression --against etcd.env.GOGC=70, none",
    "regression --against etcd.env.GOGC=70 --runs 10, 00:00:04",
    "cluster-size --max-time 20m, none"
  })
  void countsNeitherRunsUnderATimeLimitNorThoseSideBySide(String arguments, String added) {
    CliRun run = CliRun.run(("run --dry-run " + arguments).split(" ", -1)).endsWith(ExitCode.OK);

    assertThat(
            ADDED
                .matcher(run.out())
                .results()
                .map(time -> time.group(1))
                .findFirst()
                .orElse("none"))
        .isEqualTo(added);
  }
}
