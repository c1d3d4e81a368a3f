package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.report.export.UsualTest;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tables of {@code benchmark table}, as {@code report} prints and {@code import} reads them.
 */
class ReportTableTest {
  private static final Path NOTES = Repo.root().resolve("docs/examples/hand-made-notes.md");

  @TempDir private Path directory;

  private static Scenario scenario(int members, int row) {
    UsualTest test = UsualTest.ALL.get(row);
    return RecordBuilder.copyOf(
            test.consistency()
                .map(read -> ResultSamples.range(members, read))
                .orElseGet(() -> ResultSamples.put(members)))
        .with(Scenario::target, test.target())
        .with(Scenario::load, new ClosedLoad(test.clients(), test.clients()))
        .build();
  }

  private static ResultSamples rows(int members, int count, int runs) {
    ResultSamples samples = new ResultSamples();
    for (int row = 0; row < count; row++) {
      samples.row(scenario(members, row), runs, members * (row + 1.3));
    }
    return samples;
  }

  private String keep(ResultSamples samples) throws IOException {
    BenchResult result = samples.build();
    BenchResult.ProfileSource profile =
        RecordBuilder.copyOf(result.profile())
            .with(BenchResult.ProfileSource::name, UsualTest.PROFILE)
            .build();
    return KeptResults.keep(
            directory.resolve("results"),
            "2027-01-01T00:00:00Z",
            RecordBuilder.copyOf(result).with(BenchResult::profile, profile).build())
        .toString();
  }

  private static String printed(String... args) {
    return CliRun.runBare(args).endsWith(ExitCode.OK).out();
  }

  private Path imported(String text) throws IOException {
    Path folder = Files.createTempDirectory(directory, "imported");
    Path file = Files.writeString(directory.resolve("notes.md"), text);
    printed("import", file.toString(), "--out", folder.toString());
    return Repo.list(folder).get(0);
  }

  private String importedAndPrinted(String text) throws IOException {
    return printed("report", imported(text).toString(), "-o", "table");
  }

  /** The cells of the rows of tests, in this range of columns. */
  private static List<List<String>> cells(String tables, int from, int to) {
    return tables
        .lines()
        .filter(line -> line.startsWith("| write") || line.startsWith("| read"))
        .map(line -> List.of(line.substring(2).split(" *\\| *", -1)).subList(from, to))
        .toList();
  }

  @Test
  void twoResultsPrintTheRowsOfTheNotesAndImportAgain() throws IOException {
    String seven = keep(rows(7, 7, 1));
    String tables = printed("report", seven, keep(rows(3, 7, 1)));

    assertThat(tables.lines().filter(line -> line.startsWith(">")))
        .containsExactly("> 7 members", "> 3 members");
    assertThat(cells(tables, 0, 2)).isEqualTo(cells(Files.readString(NOTES), 0, 2));
    assertThat(cells(tables, 3, 7)).isEqualTo(cells(Files.readString(NOTES), 3, 7));
    assertThat(cells(tables, 9, 10)).containsOnly(List.of(""));
    assertThat(tables).startsWith(printed("report", seven, "-o", "table"));
    assertThat(importedAndPrinted(tables)).isEqualTo(tables);
  }

  @Test
  void importedNotesKeepAllTheirCells() throws IOException {
    String notes = Files.readString(NOTES);

    assertThat(cells(importedAndPrinted(notes), 0, 9)).hasSize(14).isEqualTo(cells(notes, 0, 9));
  }

  @Test
  void severalRunsAddTheirErrorToTheSameColumns() throws IOException {
    String table = printed("report", keep(rows(3, 7, 3)));

    assertThat(cells(table, 8, 9)).allMatch(qps -> qps.get(0).matches("\\d+ ±\\d+%"));
    assertThat(cells(importedAndPrinted(table), 0, 9))
        .isEqualTo(cells(table.replaceAll("±\\d+%", ""), 0, 9));
  }

  @Test
  void anInterruptedResultMarksItsInvalidWithheldAndMissingFigures() throws IOException {
    ResultSamples samples =
        rows(3, 2, 1)
            .withholding(Slo.Figure.MEAN)
            .row(scenario(3, 2), 1, 5, new Finding(Finding.Code.INTERRUPTED, "stopped"))
            .status(BenchResult.Status.INTERRUPTED);

    String table = printed("report", keep(samples));

    assertThat(cells(table, 9, 10).stream().map(verdict -> verdict.get(0)))
        .containsExactly("VALID", "VALID", "INTERRUPTED", "n/a", "n/a", "n/a", "n/a");
    assertThat(cells(table, 7, 8).get(1)).containsExactly("n/a");
    assertThat(cells(table, 7, 9).subList(3, 7)).containsOnly(List.of("n/a", "n/a"));
    assertThat(cells(importedAndPrinted(table), 0, 10)).startsWith(cells(table, 0, 10).get(0));
    assertThat(ResultFiles.load(imported(table)).scenarios())
        .filteredOn(row -> row.measuredAnything())
        .extracting(row -> row.verdict().label())
        .containsExactly("VALID", "VALID", "INTERRUPTED");
  }

  @Test
  void rowsThatWouldLookTheSameGetAColumnThatImports() throws IOException {
    Scenario read = ResultSamples.range(3, Consistency.LINEARIZABLE);
    BenchResult result =
        new ResultSamples()
            .row(read, 1, 5)
            .row(RecordBuilder.copyOf(read).with(Scenario::target, Target.LEADER).build(), 1, 8)
            .build();
    Path kept = KeptResults.keep(directory, "2027-01-01T00:00:00Z", result);

    String table = printed("report", kept.toString(), "-o", "table");

    assertThat(cells(table, 9, 10)).containsExactly(List.of("all"), List.of("leader"));
    assertThat(importedAndPrinted(table)).isEqualTo(table);
  }

  @Test
  void aTargetOrSizesOnOneMachineGetTheSummary() throws IOException {
    String both = keep(rows(3, 1, 1).row(scenario(7, 0), 1, 5));

    assertThat(printed("report", both)).doesNotContain("| write");
    assertThat(CliRun.runBare("report", keep(rows(3, 7, 1)), "--slo", "p99<10s").out())
        .isNotEmpty()
        .doesNotContain("| write");
  }

  @Test
  void keepsATableToWhichTheUserAddedText() throws IOException {
    String result = keep(rows(3, 7, 1));
    Path file =
        Files.writeString(directory.resolve("table.md"), printed("report", result) + "Our disks\n");

    CliRun.runBare("report", result, "-o", "table", "--out", directory.toString())
        .endsWith(ExitCode.USAGE);

    assertThat(file).content().endsWith("Our disks\n");
  }
}
