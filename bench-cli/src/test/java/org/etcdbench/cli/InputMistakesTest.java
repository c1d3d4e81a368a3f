package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.store.LatestLink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Input that users try before they have read the manual. */
class InputMistakesTest {
  private static final String ID = "20270105T195726Z-quick";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "value-size=4KB, 4000, 4KiB",
    "value-size=4K, 4000, 4KiB",
    "value-size=1kb..2KiB, 1000..2048, 1KiB",
    "key-size=1KB, 1000, 1KiB"
  })
  void aDecimalUnitIsAPowerOfAThousandAndItsReadingIsShown(
      String setting, String bytes, String binary) {
    CliRun run = dryRun("run writes -p " + setting).endsWith(ExitCode.OK);

    assertThat(run.out()).contains(" " + bytes + " ");
    assertThat(run.err()).containsOnlyOnce("WARNING").contains(binary);
  }

  @ParameterizedTest
  @CsvSource({"4k, 4000", "4KiB, 4096", "4Ki, 4096", "4096, 4096"})
  void anUnambiguousSizeGetsNoWarning(String size, String bytes) {
    CliRun run = dryRun("run writes -p value-size=" + size).endsWith(ExitCode.OK);

    assertThat(run.out()).contains(" " + bytes + " ");
    assertThat(run.err()).doesNotContain("WARNING");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run writes --members 3-7       | such as 3,5,7
          capacity writes --members 1..4 | such as 1,3,4
          predict DIR --members 5-9      | such as 5,7,9
          benchmark --members 3/7 put    | such as 3,5,7
          run writes --members 3 5 7     | --members 3,5,7
          run writes -p members=3-7      | write 3,5,7
          run writes -p clients=1-100    | write 1,100
          run writes --runs 3-5          | one number
          """)
  void aRangeIsRefusedWithTheListToWrite(String command, String advice) {
    assertThat(dryRun(command).endsWith(ExitCode.USAGE).err()).contains(advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run writes --slo p99<25                        | --slo: p99 needs
          capacity writes --slo p99<25                   | --slo: p99 needs
          disturb failures --slo p99<25                  | --slo: p99 needs
          run writes --slo p99<25ms,                     | --slo:
          run writes --runs 0                            | --runs:
          run writes --forks 0                           | --forks:
          run quick -p target=followers --members 1      | --members:
          run quick -p target=followers --cluster local:1 | --cluster:
          run writes --against conns=x                   | --against conns=x:
          run writes --against conns                     | --against must
          run writes -p slo=p99<25                       | -p slo=p99<25:
          run writes -p conns=x --against conns=2        | -p conns=x:
          """)
  void anErrorNamesTheOptionThatWasTyped(String command, String start) {
    assertThat(dryRun(command).endsWith(ExitCode.USAGE).err()).startsWith(start);
  }

  @ParameterizedTest
  @ValueSource(strings = {"report.html", "report.md", "results.csv", "jmh.json"})
  void aFileOfAResultStandsForTheResult(String name) throws IOException {
    Path file = Files.writeString(result().resolve(name), "<!doctype html>");

    assertThat(run("report --format csv " + file).endsWith(ExitCode.OK).out())
        .isEqualTo(run("report --format csv " + file.getParent()).out());
  }

  @Test
  void aFileUnderLatestIsPinnedByTheNameOfItsResult() throws IOException {
    Path result = result();
    Files.writeString(result.resolve("report.html"), "<!doctype html>");
    LatestLink.pointTo(result);

    CliRun run = run("gate --pin good " + directory.resolve("latest/report.html"));

    assertThat(run.endsWith(ExitCode.OK).err()).contains(ID);
  }

  @ParameterizedTest
  @ValueSource(strings = {"report", "compare", "predict", "gate --pin good", "run --resume"})
  void aReportWithoutItsResultIsNotParsedAsJson(String command) throws IOException {
    Path page = Files.writeString(directory.resolve("report.html"), "<!doctype html>");

    assertThat(run(command + " " + page).endsWith(ExitCode.USAGE).err())
        .contains("run.json")
        .doesNotContain("JSON");
  }

  @ParameterizedTest
  @ValueSource(strings = {"report", "compare", "predict", "gate --pin good", "run --resume"})
  void aDirectoryOfResultsGetsOneOfThemSuggested(String command) throws IOException {
    Path result = result();
    assertThat(run(command + " " + directory).endsWith(ExitCode.USAGE).err())
        .contains(result.toString());

    LatestLink.pointTo(result);
    assertThat(run(command + " " + directory).endsWith(ExitCode.USAGE).err())
        .contains(directory.resolve("latest").toString());
  }

  @ParameterizedTest
  @CsvSource({"--sync 28s, true", "--round-trip 28s, true", "--sync 28ms, false"})
  void aPredictionForMembersThatTakeSecondsSuggestsMilliseconds(String option, boolean warns)
      throws IOException {
    CliRun run = run("predict " + result() + " --members 5 " + option).endsWith(ExitCode.OK);

    assertThat(run.err().contains("28 ms")).isEqualTo(warns);
  }

  private Path result() throws IOException {
    Path result = Files.createDirectory(directory.resolve(ID));
    Files.copy(
        Repo.root().resolve("results/reference/" + ID + "/run.json"), result.resolve("run.json"));
    return result;
  }

  private CliRun dryRun(String command) {
    return run(command + " --dry-run --out " + directory);
  }

  private static CliRun run(String command) {
    return CliRun.runBare(command.split(" ", -1));
  }
}
