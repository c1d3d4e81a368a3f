package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the result commands on real results saved by earlier releases. */
@ParameterizedClass(name = "{0}")
@CsvSource({
  "e668f1c/capacity, 300/s, 9.8 ms",
  "e668f1c/disturb, 268, 1.1 s",
  "e668f1c/watch, 100 writes/s, 2.8 ms",
  "e668f1c/workers, 200 writes/s, 2 workers",
  "8f97aa79/kubernetes, 149 ms, 352.9 MiB",
  "8f97aa79/ssh, '1,714 760', 0.584 1.316",
  "8f97aa79/storage, 135.5 MiB, 76 / 60"
})
class ReleasedResultCommandsTest {
  private static final Path STORED =
      Repo.root().resolve("bench-model/src/test/resources/org/etcdbench/core/result/store");

  @Parameter(0)
  String kind;

  /** Two figures that the release printed in its summary, apart from rounding. */
  @Parameter(1)
  String figure;

  @Parameter(2)
  String otherFigure;

  @TempDir private Path directory;

  /** A copy, because commands write a cache beside a result. */
  private Path result;

  @BeforeEach
  void copyTheResult() throws IOException {
    result = Files.createDirectories(directory.resolve("results/stored"));
    for (Path file : Repo.list(STORED.resolve(kind))) {
      Files.copy(file, result.resolve(file.getFileName()));
    }
  }

  @Test
  void reportPrintsTheSameFigures() {
    String summary = CliRun.runBare("report", result.toString()).endsWith(ExitCode.OK).out();

    assertThat(summary.replaceAll("\\s+", " ")).contains(figure, otherFigure);
  }

  @Test
  void reportWritesEveryFormat() {
    for (String format : ReportFormats.names()) {
      Path reports = directory.resolve(format);

      CliRun.runBare("report", result.toString(), "--format", format, "--out", reports.toString())
          .endsWith(ExitCode.OK);

      assertThat(Repo.list(reports))
          .as(format)
          .isNotEmpty()
          .allSatisfy(file -> assertThat(file).isNotEmptyFile());
    }
  }

  @Test
  @QuickSystemTest
  void reportReplacesTheStoredFilesAndThenItsOwn() {
    String all = String.join(",", ReportFormats.names());
    for (int time = 0; time < 2; time++) {
      CliRun.runBare("report", result.toString(), "--format", all, "--out", result.toString())
          .endsWith(ExitCode.OK);
    }
  }

  @Test
  void theCsvStartsWithTheStoredColumnsAndCells() throws IOException {
    List<String> stored = Files.readAllLines(result.resolve("results.csv"));

    String csv =
        CliRun.runBare("report", result.toString(), "--format", "csv").endsWith(ExitCode.OK).out();

    assertThat(csv.lines().toList())
        .zipSatisfy(stored, (now, then) -> assertThat(now).startsWith(then));
  }

  @Test
  void compareAndTrendAcceptIt() {
    assertThat(CliRun.runBare("compare", result.toString()).endsWith(ExitCode.OK).out())
        .contains("3.5.16");
    assertThat(CliRun.runBare("trend", result.getParent().toString()).endsWith(ExitCode.OK).out())
        .contains("1 result");
  }
}
