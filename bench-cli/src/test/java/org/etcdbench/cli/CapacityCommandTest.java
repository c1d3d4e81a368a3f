package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityCommandTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "capacity quick | specify at least one target, such as --slo 'put.p99<20ms'",
        "capacity quick --slo mean<5ms | --slo: capacity supports only p50, p90, p99, p99.9 and errors",
        "capacity quick --slo p99<5ms --quick --thorough | --quick and --thorough are mutually exclusive",
        "capacity quick --slo p99<5ms --max-rate 0 | --max-rate must be 1..200000 requests/s, got: 0",
        "capacity quick --slo p99<5ms --at-least 900 --max-rate 800 | --at-least 900 exceeds --max-rate 800",
        "capacity quick --slo p99.9<5ms --max-rate 20 | --slo p99.9<5ms requires 3,000 requests",
        "capacity open-load --slo p99<5ms -p operation=put --slo range.p99<5ms | the profile has no range, only put",
        "capacity quick --slo p99<5ms --endpoints http://127.0.0.1:1 | such as --max-rate 2000",
        "capacity none --slo p99<5ms | No profile or file \"none\""
      })
  void refusesWhatCannotBeSearchedAndSendsNothing(String line, String why) {
    List<String> args = new ArrayList<>(List.of(line.split(" ")));
    args.addAll(List.of("--out", directory.resolve("results").toString()));

    CliRun run = CliRun.runBare(args.toArray(String[]::new)).endsWith(ExitCode.USAGE);

    assertThat(run.err()).contains(why);
    assertThat(run.out()).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void reportRefusesToCheckATargetAgainstTheTrialsOfASearch() {
    Path stored =
        Repo.root()
            .resolve(
                "bench-model/src/test/resources/org/etcdbench/core/result/store/e668f1c/capacity");

    CliRun run = CliRun.runBare("report", stored.toString(), "--slo", "p99<1ms");

    assertThat(run.endsWith(ExitCode.USAGE).err()).contains("--slo", "capacity search");
    assertThat(run.out()).isEmpty();
  }
}
