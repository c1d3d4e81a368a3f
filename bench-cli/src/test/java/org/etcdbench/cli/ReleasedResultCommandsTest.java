package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.report.format.ReportFormats;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that read results, on those that release e668f1c stored from real members. */
@ParameterizedClass(name = "{0}")
@CsvSource({
  "capacity, 300/s, 9.8 ms",
  "disturb, 268, 1.1 s",
  "watch, 100 writes/s, 2.8 ms",
  "workers, 200 writes/s, 2 workers"
})
class ReleasedResultCommandsTest {
  private static final Path STORED =
      Repo.root().resolve("bench-core/src/test/resources/org/etcdbench/core/result/store/e668f1c");

  @Parameter(0)
  String kind;

  /** Two figures that the release printed in its summary. */
  @Parameter(1)
  String figure;

  @Parameter(2)
  String otherFigure;

  @TempDir private Path directory;

  /** A copy, because commands write a cache beside a result. */
  private Path result;

  @BeforeEach
  void copyTheResult() throws IOException {
    result = Files.createDirectories(directory.resolve("results").resolve(kind));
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
