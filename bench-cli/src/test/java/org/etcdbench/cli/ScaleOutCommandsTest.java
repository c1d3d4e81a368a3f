package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.derived.StopLimits;
import org.etcdbench.testing.contract.JsonContract;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Results of the journey {@code kubeadm-scale-out}: three members that synced in under 1 ms, and
 * then four more that took 28 ms.
 */
@QuickSystemTest
class ScaleOutCommandsTest {
  @TempDir private Path results;

  private String result(String name) throws IOException {
    Fixtures.unpack("scale-out/" + name + ".json", results.resolve(name + "/run.json"));
    return results.resolve(name).toString();
  }

  private CliRun run(String command, String options, String... more) throws IOException {
    return CliRun.runBare(
        Stream.of(
                Stream.of(command, result("before")),
                Stream.of(more),
                Stream.of(options.split(" ", -1)))
            .flatMap(words -> words)
            .toArray(String[]::new));
  }

  private String predict(String options) throws IOException {
    return run("predict", options).endsWith(ExitCode.OK).out();
  }

  private String compare(String name, String options) throws IOException {
    return run("compare", options, result(name)).endsWith(ExitCode.OK).out();
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text);
  }

  @ParameterizedTest
  @CsvSource({
    "--members 7 --sync 28ms, disks_ms, disks",
    "--members 9 --round-trip 30ms, network_ms, far"
  })
  void theLargestCauseIsNamedAndAllAddUpToTheChange(String plan, String part, String word)
      throws IOException {
    JsonNode test = json(predict(plan + " --json")).at("/tests/0");

    JsonNode causes = test.at("/predictions/0/causes");
    double changeMs =
        test.at("/predictions/0/predicted_latency_mean_ms/value").asDouble()
            - test.path("measured_latency_mean_ms").asDouble();
    assertThat(
            Stream.of("member_count_ms", "disks_ms", "network_ms")
                .mapToDouble(name -> causes.path(name).asDouble())
                .sum())
        .isCloseTo(changeMs, within(1e-6));
    assertThat(causes.path(part).asDouble()).isGreaterThan(0.9 * changeMs);
    assertThat(causes.path("reason").asText()).contains(word);
    assertThat(run("report", "-o md").out())
        .containsSubsequence(
            "PREDICTED", causes.path("reason").asText(), causes.path("remedy").asText(), "```")
        .containsOnlyOnce(causes.path("remedy").asText());
  }

  @ParameterizedTest
  @CsvSource({
    "--members 7 --sync 28ms, 500ms",
    "--members 5 --sync 28ms, 500ms",
    "--members 5 --sync 80ms, 1s",
    "--members 5 --sync 8ms,",
    "--members 7,"
  })
  void theSecondMeasurementHasAHigherLimitOnlyForSlowMembers(String plan, @Nullable String limit)
      throws IOException {
    assertThat(predict(plan).lines())
        .anyMatch(
            line ->
                line.endsWith(
                    " run writes --endpoints https://198.18.1.1:2379 -p runs=5 --cluster-members -p target=leader,all"
                        + (limit == null ? "" : " --stop-if 'p99>" + limit + "'")));
  }

  @ParameterizedTest
  @CsvSource({"28ms, false", "200ms, true"})
  void onlyMembersTooSlowForEverySafeLimitAreAdvisedAgainst(String sync, boolean tooSlow)
      throws IOException {
    String text = predict("--members 5 --sync " + sync).replaceAll("\\s+", " ");

    assertThat(text.contains(StopLimits.NO_HIGHER)).isEqualTo(tooSlow);
    assertThat(text).containsPattern("--stop-if 'p99>(500ms|1s)'");
  }

  @Test
  void theProbesReadsAreCompared() throws IOException {
    JsonNode reads = json(compare("after", "--json")).path("probe_reads");

    assertThat(reads.at("/0/latency_mean_ms").asDouble()).isCloseTo(1.5, within(0.05));
    assertThat(reads.at("/1/latency_mean_ms").asDouble()).isCloseTo(82.3, within(0.05));
    assertThat(reads.at("/1/ratio/latency.mean/shown").asText()).isEqualTo("different");
    new JsonContract("compare-probe-reads", "comparison.json").requireMetBy(reads.toString());
  }

  @Test
  void aStoppedRunNamesTheSlowMembersButGetsNoMedianOrRatio() throws IOException {
    JsonNode reads = json(compare("stopped", "--json")).at("/probe_reads/1");

    assertThat(reads.path("requests").asInt()).isBetween(1, 19);
    assertThat(List.of(reads.path("latency_p50_ms"), reads.path("ratio")))
        .allMatch(JsonNode::isNull);
    assertThat(
            List.of(
                compare("stopped", "-o text"), CliRun.runBare("report", result("stopped")).out()))
        .allSatisfy(
            text -> assertThat(text).containsSubsequence("PARTIAL", "cp-4", "cp-7", "28 ms"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "html", "markdown", "md"})
  void everyFormatHasTheWritesTheReadsTheDisksAndThePrediction(String format) throws IOException {
    predict("--members 7 --sync 28ms");

    assertThat(compare("after", "-o " + format))
        .containsSubsequence(
            "RESULT", "82.3 ms", "18x", "55x", "cp-4", "prediction held", " to 45.");
  }

  @ParameterizedTest
  @CsvSource({"28ms, true", "8ms, false", "60ms, false"})
  void aPredictionHoldsOnlyIfItsIntervalContainsTheMeasurement(String sync, boolean held)
      throws IOException {
    predict("--members 7 --sync " + sync);

    assertThat(json(compare("after", "--json")).at("/predictions/0/held").toString())
        .isEqualTo(Boolean.toString(held));
    assertThat(compare("after", "-o md").contains("prediction held")).isEqualTo(held);
  }

  @ParameterizedTest
  @CsvSource({
    "--json, assumed, 1.52",
    "--json --start-spread latency.p99=30%, assumed, 1.52",
    "--json --start-spread 30%, given, 2.57"
  })
  void anUnchangedClusterIsUndecidedWithinItsSpread(String options, String spread, double high)
      throws IOException {
    JsonNode json = json(compare("unchanged", options));

    assertThat(json.path("start_spread").asText()).isEqualTo(spread);
    assertThat(json.findValuesAsText("shown")).contains("nothing").doesNotContain("different");
    assertThat(json.at("/rows/1/ratio/latency.mean/high").asDouble()).isCloseTo(high, within(0.03));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0%", "10", "speed=5%"})
  void anInvalidSpreadIsAUsageError(String spread) throws IOException {
    assertThat(run("compare", "--start-spread " + spread).endsWith(ExitCode.USAGE).err())
        .contains("--start-spread");
  }
}
