package org.etcdbench.report.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ResumedStop;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.ResumedStops;
import org.etcdbench.report.export.OutputKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;

/** The tools that read these formats cannot see a verdict. */
class ChartedExportsTest {
  private static final List<String> FORMATS =
      List.of("jmh", "perfdash", "benchmark-action-bigger", "benchmark-action-smaller");

  private static final Scenario WRITES = ResultSamples.put(3);
  private static final Scenario READS = ResultSamples.range(3, Consistency.LINEARIZABLE);

  @TempDir private Path directory;

  private static ResultSamples writesWith(Code code) {
    ResultSamples samples = new ResultSamples().environment(ResultSamples.ofExistingCluster());
    return samples.row(
        WRITES,
        List.of(
            samples.run(WRITES, 1, 2, 0), samples.run(WRITES, 2, 2, 0, new Finding(code, "bad"))));
  }

  private static String text(String format, BenchResult result) throws IOException {
    StringBuilder text = new StringBuilder();
    ReportFormats.byName(format).write(result, text);
    return text.toString();
  }

  private static JsonNode items(String format, BenchResult result) throws IOException {
    JsonNode json = new JsonMapper().readTree(text(format, result));
    return json.isArray() ? json : json.get("dataItems");
  }

  private static void assertOnlyReads(String format, BenchResult result) throws IOException {
    assertThat(items(format, result))
        .as(format)
        .isNotEmpty()
        .allMatch(item -> item.toString().toLowerCase(Locale.ROOT).contains("range"));
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_SPACE", "PROBE_LATENCY", "QUOTA_NEAR", "LEADER_CHANGED", "INTERRUPTED"})
  void anInvalidOrStoppedTestHasNoScoreAndTheOthersKeepTheirs(Code code) throws IOException {
    BenchResult result = writesWith(code).row(READS, 2, 1).build();

    for (String format : FORMATS) {
      assertOnlyReads(format, result);
    }
    assertThat(text("otava", result)).doesNotContain(result.id());
  }

  @ParameterizedTest
  @FieldSource("FORMATS")
  void aTestThatWasResumedAfterAStopHasNoScore(String format) throws IOException {
    List<ResumedStop> stops =
        ResumedStops.latest(writesWith(Code.PROBE_LATENCY).build(), 1).stream().toList();

    assertOnlyReads(
        format, new ResultSamples().row(WRITES, 3, 2).row(READS, 3, 1).resumedAfter(stops).build());
  }

  @ParameterizedTest
  @FieldSource("FORMATS")
  void aFileWithoutValidTestsIsEmptyAndMayBeReplaced(String format) throws IOException {
    BenchResult result = writesWith(Code.NO_SPACE).build();
    Path file = Files.writeString(directory.resolve("export.json"), text(format, result));

    assertThat(items(format, result)).isEmpty();
    assertThat(OutputKind.ofFormat(format).refusal(file)).isEmpty();
  }

  @Test
  void aWithheldLatencyHasOnlyItsMarkInJmhJson() throws IOException {
    BenchResult result = new ResultSamples().row(WRITES, 3, 2).withholding(Slo.Figure.P99).build();
    JsonNode test = items("jmh", result).get(0);

    assertThat(test.at("/primaryMetric/score").asDouble()).isPositive();
    assertThat(test.get("secondaryMetrics").fieldNames())
        .toIterable()
        .contains("latency.p50", "latency.p99.withheld")
        .doesNotContain("latency.p99", "service.p99");
  }
}
