package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.report.format.ReportFormats;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every default summary fits one terminal screen, and the full report has the rest. */
class SummarySizeTest {
  private static final int MAX_COLUMNS = 80;
  private static final int MAX_LINES = 30;

  /** A summary with an estimate has two tables. */
  private static final int MAX_LINES_WITH_ESTIMATE = 33;

  /** A blank line and the locations of the HTML report and the full report. */
  private static final int LOCATION_LINES = 3;

  static List<String> profiles() {
    return BuiltInProfiles.names();
  }

  static Stream<Path> savedResults() {
    return Stream.of(
            "bench-model/src/test/resources/org/etcdbench/core/result/store/e668f1c",
            "bench-model/src/test/resources/org/etcdbench/core/result/store/8f97aa79",
            "bench-model/src/test/results",
            "results/reference")
        .flatMap(directory -> Repo.list(Repo.root().resolve(directory)).stream())
        .filter(result -> result.resolve("run.json").toFile().exists());
  }

  @ParameterizedTest
  @MethodSource("profiles")
  void builtInProfileFits(String profile) throws IOException, ProfileException {
    assertThat(assertFits(new SyntheticResults(profile).result()))
        .doesNotContainPattern("more\\s+event");
    assertFits(new SyntheticResults(profile, "runs=5").result());
  }

  @ParameterizedTest
  @MethodSource("profiles")
  void invalidResultFits(String profile) throws IOException, ProfileException {
    Finding invalid = new Finding(Finding.Code.LITTLES_LAW, "throughput and latency do not match");

    assertThat(assertFits(new SyntheticResults(profile).result(invalid))).contains("INVALID");
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "1, 20", "2, 12", "4, 12", "14, 12"})
  void capacityFitsAndTheFullReportHasEveryTrial(int searches, int trials)
      throws IOException, ProfileException {
    BenchResult result = new SyntheticResults("cluster-size").capacity(searches, trials);

    assertFits(result);
    assertThat(result.searches())
        .extracting(CapacityResult::trials)
        .allMatch(all -> all.size() == trials);
    assertThat(
            format("text", result).lines().filter(line -> line.endsWith("to refine the estimate")))
        .hasSize(searches * trials);
  }

  @Test
  void manyEventsFitAndTheFullReportHasEveryEvent() throws IOException, ProfileException {
    BenchResult result = new SyntheticResults("failures").disturbed(40);

    String summary = assertFits(result).replaceAll("\\s+", " ");

    assertThat(summary).containsPattern("has \\d+ more events").contains("13:20 m40,");
    String full = format("text", result).replaceAll("\\s+", " ");
    for (DisturbStep step : result.disturbed().orElseThrow().steps()) {
      assertThat(full).contains(step.what(), step.seen().get(0).what());
    }
  }

  @Test
  void aLargeMixCountsTheRowsThatItOmits() throws IOException, ProfileException {
    assertThat(assertFits(new SyntheticResults("kubernetes").result()))
        .contains("steady", "rollout", "restart", "event-storm", "compaction")
        .containsPattern("The full report \\(--full\\) has \\d+ more rows");
  }

  @Test
  void aMixThatComparesClusterSizesFits() throws IOException, ProfileException {
    assertFits(new SyntheticResults("kubernetes", "members=3,5").result());
  }

  @Test
  void aComparisonWithAnApiServerPerMemberFits() throws IOException, ProfileException {
    BenchResult result =
        new SyntheticResults("kubernetes", "members=3,7", "api-servers=members").result();

    assertThat(assertFits(result)).doesNotContainPattern("(?m)^ +load\\b");
  }

  @ParameterizedTest
  @MethodSource("savedResults")
  void savedResultFits(Path result) {
    String summary = CliRun.runBare("report", result.toString()).out();

    assertFits(summary, summary.contains("(estimate") ? MAX_LINES_WITH_ESTIMATE : MAX_LINES);
  }

  private static String assertFits(BenchResult result) throws IOException {
    String summary = format("summary", result);
    assertFits(summary, MAX_LINES - LOCATION_LINES);
    return summary;
  }

  private static void assertFits(String summary, int maxLines) {
    assertThat(summary.lines().count()).as("%s", summary).isBetween(3L, (long) maxLines);
    assertThat(summary.lines().filter(line -> !isCommandOrPath(line)))
        .as("%s", summary)
        .allMatch(line -> line.length() <= MAX_COLUMNS);
  }

  private static boolean isCommandOrPath(String line) {
    return line.matches("(Report|Details): .*| +\\S*etcd-bench run .*");
  }

  private static String format(String name, BenchResult result) throws IOException {
    StringBuilder out = new StringBuilder();
    ReportFormats.byName(name).write(result, out);
    return out.toString();
  }
}
