package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.util.Units;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Predictions from a real cluster at 50 writes/s, whose leader synced in 5 ms and whose followers
 * in 21 ms.
 */
@QuickSystemTest
class SavedPredictionTest {
  @TempDir private Path result;

  @BeforeEach
  void saveTheResult() throws IOException {
    Fixtures.unpack("predict/slow-followers.json", result.resolve("run.json"));
    run("report", "-o", "md,html", "--out", result.toString()).endsWith(ExitCode.OK);
  }

  private CliRun run(String command, String... options) {
    return CliRun.runBare(
        Stream.concat(Stream.of(command, result.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  private JsonNode replaceAFollower() throws IOException {
    return new ObjectMapper()
        .readTree(
            run("predict", "--replace", "m3", "--sync", "5ms", "--json")
                .endsWith(ExitCode.OK)
                .out());
  }

  @Test
  void doesNotCarryTheWaitForBusyFollowersOverToAFastQuorum() throws IOException {
    JsonNode test = replaceAFollower().at("/tests/0");

    // measured before and after that replacement
    assertThat(test.path("model_latency_mean_ms").asDouble()).isCloseTo(34.6, within(2.0));
    assertThat(test.at("/predictions/0/predicted_latency_mean_ms/value").asDouble())
        .isCloseTo(7.4, withinPercentage(10));
  }

  @Test
  void everyReportLeadsWithTheFirstPrediction() throws IOException {
    JsonNode first = replaceAFollower().at("/tests/0/predictions/0");
    run("predict", "--members", "7").endsWith(ExitCode.OK);
    String meanMs = Units.ms(first.at("/predicted_latency_mean_ms/value").asDouble());
    String overAllMs = Units.ms(first.at("/clients/writes/predicted_ms/value").asDouble());
    String markdown = Files.readString(result.resolve("report.md"));
    String page = Files.readString(result.resolve("report.html"));

    assertThat(
            List.of(
                markdown,
                page,
                run("report").out(),
                run("report", "--full").out(),
                run("report", "-o", "html").out()))
        .allSatisfy(
            text ->
                assertThat(text)
                    .containsSubsequence("m3 replaced", "PREDICTED", meanMs, "PRELIMINARY"));
    assertThat(page).containsSubsequence("PREDICTED", "<svg", "</article>");
    assertThat(markdown)
        .contains("# " + overAllMs)
        .isEqualTo(run("report", "-o", "md").out())
        .isEqualTo(EtcdBench.load(result).as("md"));
  }

  @Test
  void reportsKeepTheVerdictOnATargetUnlessTheyCheckTheirOwn() {
    run("predict", "--members", "7", "--slo", "mean<1ms").endsWith(ExitCode.REGRESSION);

    assertThat(result.resolve("report.html")).content().contains("MISSED");
    assertThat(run("report").endsWith(ExitCode.OK).out()).contains("MISSED");
    assertThat(run("report", "--slo", "mean<1s").endsWith(ExitCode.OK).out())
        .doesNotContain("MISSED", "PREDICTED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{", "tests", "\"id\"", "predictions", "measured_latency_mean_ms"})
  void aDamagedPredictionIsNamedAndTheMeasurementIsStillShown(String lost) throws IOException {
    replaceAFollower();
    Path file = result.resolve("predictions.json");
    Files.writeString(file, Files.readString(file).replace(lost, ""));

    CliRun report = run("report", "-o", "html").endsWith(ExitCode.OK);

    assertThat(report.err()).contains("predictions.json");
    assertThat(report.out()).contains("PRELIMINARY").doesNotContain("PREDICTED");
  }
}
