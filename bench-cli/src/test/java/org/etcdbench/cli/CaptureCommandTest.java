package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the validation that {@code capture} does before contacting a member. */
class CaptureCommandTest {
  /** A closed port. */
  private static final String UNREACHABLE = "http://127.0.0.1:1";

  @TempDir private Path directory;

  private CliRun capture(String... args) {
    String[] all = new String[args.length + 3];
    all[0] = "capture";
    all[1] = "--endpoints";
    all[2] = UNREACHABLE;
    System.arraycopy(args, 0, all, 3, args.length);
    return CliRun.runWith(Map.of("ETCD_BENCH_CACHE", directory.toString()), all);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--time soon | --time: a duration must be a number and a unit",
        "--time 10ms | --time: must be 1s..24h, got: 10ms",
        "--time 2d | --time: a duration must be a number and a unit",
        "--max-bytes much | --max-bytes: must be a number of bytes like",
        "--max-bytes 0MB | --max-bytes: must be at least 1 byte, got: 0MB",
        "--metrics-urls nowhere | --metrics-urls: a URL must start with http",
        "--name mine | --endpoints and --name are mutually exclusive",
      })
  void refusesWhatItCannotDo(String options, String why) {
    CliRun run = capture(options.split(" ")).endsWith(ExitCode.USAGE);

    assertThat(run.err()).contains(why);
    assertThat(run.out()).isEmpty();
  }

  @Test
  void refusesADirectoryForTheProfile() {
    assertThat(capture("--out", directory.toString()).endsWith(ExitCode.USAGE).err())
        .startsWith("--out: must be a file, but is a directory");
  }

  @ParameterizedTest
  @CsvSource({"100MB", "2GB", "64KiB", "5000"})
  void acceptsCommonSizeUnitsAndReportsAnUnreachableCluster(String size) {
    CliRun run = capture("--max-bytes", size).endsWith(ExitCode.FAILED);

    assertThat(run.err()).startsWith("no member is responding: " + UNREACHABLE + ": ");
    assertThat(run.out()).isEmpty();
  }
}
