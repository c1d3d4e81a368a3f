package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.api.ClusterOption;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.testing.contract.JsonContract;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Real clusters with mutual TLS. In those of seven members, the syncs of cp-4 to cp-7 were delayed
 * by 9, 14, 14 and 22 ms; in that of five, those of cp-4 and cp-5 by 27 ms. The results named after
 * kubeadm have an API server, and show seven members before and after new disks.
 */
@QuickSystemTest
class SlowClusterOptionsTest {
  @TempDir private Path folder;

  private String result(String name) throws IOException {
    Path directory = folder.resolve(name);
    Fixtures.unpack("predict/" + name + ".json", directory.resolve("run.json"));
    return directory.toString();
  }

  private static JsonNode json(CliRun run) throws IOException {
    return new ObjectMapper().readTree(run.out());
  }

  @Test
  void theCommandAndTheLibraryRecommendEqualDisks() throws IOException {
    String result = result("seven-quiet");

    CliRun run =
        CliRun.runBare("predict", result, "--json", "--slo", "mean<20ms")
            .endsWith(ExitCode.REGRESSION);
    List<ClusterOption> options = EtcdBench.load(Path.of(result)).options("mean<20ms");

    new JsonContract("predict-options", "predict as JSON").requireMetBy(run.out());
    assertThat(options)
        .extracting(
            ClusterOption::members,
            ClusterOption::failuresTolerated,
            ClusterOption::recommended,
            ClusterOption::bestWithoutHardware,
            ClusterOption::needsHardware)
        .containsExactly(
            tuple(7, 3, false, false, false),
            tuple(7, 3, true, false, true),
            tuple(5, 2, false, true, false),
            tuple(3, 1, false, false, false));
    List<Double> expectedMs = List.of(29.7, 3.9, 12.0, 3.8);
    for (int i = 0; i < options.size(); i++) {
      JsonNode row = json(run).path("options").get(i);
      assertThat(row.path("mean_ms").asDouble())
          .isEqualTo(options.get(i).meanMs().orElseThrow().value())
          .isCloseTo(expectedMs.get(i), within(0.1));
      assertThat(row.path("action").asText()).isEqualTo(options.get(i).action());
      assertThat(row.path("recommended").asBoolean()).isEqualTo(options.get(i).recommended());
    }
    assertThat(json(run).path("remarks").toString()).doesNotContain("CPU");
  }

  @Test
  void aTargetThatTheClusterMeetsNeedsNoChange() throws IOException {
    CliRun run =
        CliRun.runBare("predict", result("seven-quiet"), "--json", "--slo", "p99<200ms")
            .endsWith(ExitCode.OK);

    assertThat(json(run).path("options").findValuesAsText("recommended"))
        .containsExactly("true", "false", "false", "false");
  }

  @Test
  void aFollowUpHasItsOwnPageAndLeavesTheSavedOne() throws IOException {
    String result = result("seven-quiet");
    CliRun.runBare("report", result, "-o", "html", "--out", result).endsWith(ExitCode.OK);
    String summary = CliRun.runBare("predict", result).endsWith(ExitCode.OK).out();
    String page = Files.readString(Path.of(result, "report.html"));

    CliRun followUp =
        CliRun.runBare("predict", result, "--remove", "cp-6,cp-7", "-o", "html")
            .endsWith(ExitCode.OK);

    assertThat(page).containsSubsequence("PREDICTED", "<table", "29.7", "<svg", "</article>");
    assertThat(Path.of(result, "report.html")).hasContent(page);
    assertThat(followUp.out()).contains("<html", "without cp-6 and cp-7", "<svg");
    assertThat(CliRun.runBare("report", result).out().lines().limit(20))
        .containsExactlyElementsOf(summary.lines().limit(20).toList());
  }

  @ParameterizedTest
  @CsvSource({"seven-busy, 2.6, 2.74, 32.6", "five-stopped, 2.7, 2.3, 46.8"})
  void aDoubtfulMeasurementGivesAnIntervalThatHeldForThreeMembers(
      String name, double overAllMs, double toLeaderMs, double beforeMs) throws IOException {
    JsonNode three =
        json(CliRun.runBare("predict", result(name), "--members", "3", "--json")
                .endsWith(ExitCode.OK))
            .at("/tests/0/predictions/0");

    JsonNode overAll = three.at("/clients/writes/predicted_ms");
    JsonNode toLeader = three.path("predicted_latency_mean_ms");
    assertThat(overAllMs)
        .isBetween(overAll.path("low").asDouble(), overAll.path("high").asDouble());
    assertThat(toLeaderMs)
        .isBetween(toLeader.path("low").asDouble(), toLeader.path("high").asDouble());
    assertThat(overAll.path("high").asDouble()).isLessThan(beforeMs / 2);
    assertThat(three.path("predicted_latency_p99_ms").isNull()).isTrue();
  }

  @Test
  void theCheckOfBetterDisksLeadsWithWritesOverAllMembers() throws IOException {
    String before = result("kubeadm-slow-disks");
    CliRun.runBare("predict", before).endsWith(ExitCode.OK);
    String after = result("kubeadm-equal-disks");

    String text = CliRun.runBare("compare", before, after).endsWith(ExitCode.OK).out();
    String page = CliRun.runBare("compare", before, after, "-o", "html").out();

    assertThat(text.lines().skip(2).findFirst().orElseThrow())
        .containsSubsequence("over all members", "16 ms", "60 ms");
    assertThat(page).containsPattern("class=\"answer\">[^<]*16.ms[^<]*60.ms");
  }

  @Test
  void theCheckOfAnOptionLeadsWithWritesOverAllMembers() throws IOException {
    String before = result("seven-busy");
    CliRun.runBare("predict", before).endsWith(ExitCode.OK);
    String after = result("three-afterwards");

    String text = CliRun.runBare("compare", before, after).endsWith(ExitCode.OK).out();
    JsonNode checks = json(CliRun.runBare("compare", before, after, "--json")).path("predictions");

    assertThat(text.lines().limit(5)).anyMatch(line -> line.contains("2.6 ms instead of 32.5"));
    assertThat(checks).hasSize(1);
    assertThat(checks.findValuesAsText("held")).containsOnly("true");
  }
}
