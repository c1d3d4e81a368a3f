package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fixture is a real check of 2,000 writes/s on 3, 5 and 7 members, without their metrics. */
class SizingCommandsTest {
  @TempDir Path directory;

  @Test
  void aCheckOfSeveralSizesHasARowForEach() throws IOException {
    assertThat(CliRun.runBare("report", check().toString()).out())
        .containsPattern("UNDECIDED +3 members ")
        .containsPattern("3 +passed +2,015 +19.9 +1 +0.00%")
        .containsPattern("5 +undecided +2,003 +55.4 +2 +1.41%")
        .containsPattern("7 +failed +2,006 +246 +3 +4.99%");
  }

  @Test
  void anUndecidedSizeGetsLongerTrials() throws IOException {
    assertThat(suggestion(check()))
        .contains("--at-least 2000")
        .endsWith("--members 5")
        .doesNotContain("--quick");
  }

  @Test
  void anUndecidedSizeGetsASearchAfterLongTrials() throws IOException {
    Path file = check();
    Files.writeString(file, Files.readString(file).replace("--quick", "--thorough"));

    assertThat(suggestion(file)).endsWith("--members 5").doesNotContain("--at-least", "--thorough");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run writes | 6 tests",
        "capacity writes --slo p99<50ms --at-least 2000 | 3 searches"
      })
  void aDryRunPlansTheGivenSizes(String command, String plan) {
    CliRun run = dryRun(command + " --members 3,5,7");

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.out()).contains(plan);
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run writes --members 0 | --members must be 1..9",
        "run writes --members 3 -p members=5 | both set members",
        "run writes --members 3 --cluster local:5 | both set members",
        "run writes --members 3 --endpoints http://127.0.0.1:1 | predict",
        "run writes --runs 99999999999 | out of range",
        "capacity writes --at-least 2,000 | without commas"
      })
  void aWrongSizeOrNumberIsAUsageError(String command, String message) {
    CliRun run = dryRun(command);

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "quick | false",
        "cluster-size | false",
        "writes -p clients=1,16,64 | false",
        "writes --members 3,7 -p clients=1,16,64 | true",
        "writes --members 3,7 -p clients=1,64 | true",
        "writes --members 3,7 -p clients=32,64,128 | false",
        "writes --members 3,7 -p clients=1,16,64 -p member-cpus=shared | false"
      })
  void aDryRunWarnsOnlyOfASweepAcrossTheQuota(String arguments, boolean warns) {
    CliRun run = dryRun("run " + arguments);

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.err().contains("member-cpus=shared")).isEqualTo(warns);
  }

  private CliRun dryRun(String command) {
    return CliRun.runBare(
        Stream.concat(
                Stream.of(command.split(" ", -1)),
                Stream.of("--dry-run", "--out", directory.toString()))
            .toArray(String[]::new));
  }

  private Path check() throws IOException {
    return Fixtures.unpack("capacity/sizes.json", directory.resolve("run.json"));
  }

  private static String suggestion(Path result) {
    return CliRun.runBare("report", "--format", "markdown", result.toString())
        .out()
        .lines()
        .filter(line -> line.startsWith("./etcd-bench capacity"))
        .findFirst()
        .orElseThrow();
  }
}
