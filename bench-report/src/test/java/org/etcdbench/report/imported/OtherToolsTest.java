package org.etcdbench.report.imported;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.core.result.ScenarioResult;
import org.junit.jupiter.api.Test;

class OtherToolsTest {
  private static String example(String name) throws Exception {
    return Files.readString(Path.of("../docs/examples", name));
  }

  private static List<ScenarioResult> rows(String text) throws ImportException {
    return new Importer(GivenKeys.parse(List.of("members=1")), null).read("f", text).rows();
  }

  @Test
  void readsOnlyTheFinalSummaryOfGoYcsb() throws Exception {
    assertThat(rows(example("go-ycsb.txt")))
        .extracting(
            row -> row.scenario().name(),
            ScenarioResult::okPerSec,
            row -> row.importedRow().orElseThrow().figures().errors(),
            row -> row.clients().orElseThrow())
        .containsExactly(tuple("range", 1000.0, 0L, 8), tuple("put", 999.5, 10L, 8));
  }

  @Test
  void refusesTheProgressOfGoYcsb() throws Exception {
    String text = example("go-ycsb.txt");

    assertThatThrownBy(() -> rows(text.substring(0, text.indexOf("Run finished"))))
        .isInstanceOf(ImportException.class);
  }

  @Test
  void refusesARowOfRwHeatmapsWithAnUnknownType() throws Exception {
    String text = example("rw-heatmaps.csv").replaceFirst("DATA", "DAT");

    assertThatThrownBy(() -> rows(text)).isInstanceOf(ImportException.class);
  }

  @Test
  void averagesTheRunsOfRwHeatmaps() throws Exception {
    assertThat(rows(example("rw-heatmaps.csv")))
        .extracting(
            row -> row.scenario().name(), ScenarioResult::okPerSec, ScenarioResult::runCount)
        .containsExactly(
            tuple("list", 1050.0, 2),
            tuple("put", 2100.0, 2),
            tuple("list", 3100.0, 2),
            tuple("put", 775.0, 2));
  }
}
