package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists of values on the command line. */
class SettingListsTest {
  private static CliRun dryRun(String options) {
    return CliRun.runBare(("run writes --dry-run " + options).split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -p compact-interval=none,1s                                   | compact_interval
          -p watchers=0,10                                              | watchers
          -p operation=stm -p stm-isolation=serializable,read-committed | stm_isolation
          -p operation=stm -p stm-keys=1,4                              | stm_keys
          -p operation=list -p limit=1,4                                | limit
          -p key-space=10,20                                            | key_space
          """)
  void aDryRunHasAColumnThatDistinguishesTheTests(String options, String column) {
    String out = dryRun(options).endsWith(ExitCode.OK).out();

    assertThat(out).containsPattern("value  +" + column + "  +warm-up");
    assertThat(out.lines().filter(line -> line.contains(" lean ")))
        .hasSize(4)
        .doesNotHaveDuplicates();
  }

  @Test
  void theKeysThatBenchmarkGeneratesGetNoWarning() {
    CliRun run = CliRun.runBare("benchmark", "--members=3,7", "put", "--dry-run");

    assertThat(run.endsWith(ExitCode.OK).err()).doesNotContain("size-runs");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          compact-interval=1s | compact-interval=none,1s
          value-size=1KiB     | value-size=256,1KiB
          members=5           | members=3,5
          """)
  void theListThatAgainstAdvisesIsAccepted(String change, String list) {
    assertThat(dryRun("--against " + change).endsWith(ExitCode.USAGE).err()).contains("-p " + list);
    dryRun("-p " + list).endsWith(ExitCode.OK);
  }
}
