package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.metric.Metrics;
import org.junit.jupiter.api.Test;

class OtherToolsTest {
  private static String example(String name) throws Exception {
    return Files.readString(Path.of("../docs/examples", name));
  }

  private static List<ScenarioResult> rows(String text) throws ImportException {
    return new Importer(GivenKeys.parse(List.of("members=1")), null)
        .read(List.of(Map.entry("f", text)))
        .get(0)
        .rows();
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
  void repeatedInvocationsOfGoYcsbAreRuns() throws Exception {
    String text = example("go-ycsb.txt");
    String again = text.replace("1000.0", "1100.0").replace("999.5", "1099.5");

    assertThat(rows(text + again))
        .extracting(ScenarioResult::okPerSec, ScenarioResult::runCount)
        .containsExactly(tuple(1050.0, 2), tuple(1049.5, 2));
    assertThat(rows(text + "\"fieldlength\"=\"9\"\n" + again))
        .extracting(row -> row.scenario().variant())
        .containsExactly(null, null, "fieldlength 9", "fieldlength 9");
  }

  @Test
  void refusesGoYcsbIfALaterInvocationIsUnfinished() throws Exception {
    String text = example("go-ycsb.txt");

    assertThatThrownBy(() -> rows(text + text.substring(0, text.indexOf("Run finished"))))
        .isInstanceOf(ImportException.class);
  }

  @Test
  void anOperationOfGoYcsbThatAlwaysFailedIsAnInvalidRow() throws Exception {
    List<ScenarioResult> rows = rows(example("go-ycsb.txt").replaceFirst("UPDATE - .*\n", ""));

    assertThat(rows).extracting(row -> row.verdict().label()).containsExactly("VALID", "ERRORS");
  }

  @Test
  void thePropertiesOfGoYcsbGiveTheConsistencyAndTheRateLimit() throws Exception {
    String properties = "\"etcd.serializable_reads\"=\"true\"\n\"target\"=\"2000\"\n";

    assertThat(rows(properties + example("go-ycsb.txt")))
        .extracting(
            row -> row.key(ScenarioKey.CONSISTENCY).orElse(""), row -> row.scenario().variant())
        .containsExactly(
            tuple("serializable", "limited to 2000/s"), tuple("", "limited to 2000/s"));
  }

  @Test
  void aRunOfRwHeatmapsWithoutThroughputMakesItsTestsInvalid() throws Exception {
    assertThat(rows(example("rw-heatmaps.csv").replace("1100:2200", "0:0")))
        .extracting(row -> row.verdict().label())
        .containsExactly("RUN_FAILED", "RUN_FAILED", "VALID", "VALID");
  }

  @Test
  void findsTheColumnsOfRwHeatmapsByTheirHeadings() throws Exception {
    String text = "comment,value_size,conn_size,ratio,type,iter1\nwarm,512,64,.5000,DATA,10:20\n";

    assertThat(rows(text))
        .extracting(ScenarioResult::okPerSec, row -> row.clients().orElseThrow())
        .containsExactly(tuple(10.0, 64), tuple(20.0, 64));
  }

  @Test
  void theRunsOfRwHeatmapsGiveAnInterval() throws Exception {
    // t(0.975, 1) = 12.706, and the standard error of 1000 and 1100 is 50
    assertThat(Metrics.QPS.halfWidth95(rows(example("rw-heatmaps.csv")).get(0)))
        .isCloseTo(635.3, within(0.1));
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
