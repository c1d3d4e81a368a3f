package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.testing.contract.JsonContract;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Results of the journey {@code kubeadm-scale-out}: three members with fast disks, and then two
 * more that took 28 ms to sync.
 */
@QuickSystemTest
class SlowMinorityTest {
  @TempDir private Path results;

  private String result(String name) throws IOException {
    Fixtures.unpack("scale-out/" + name + ".json", results.resolve(name + "/run.json"));
    return results.resolve(name).toString();
  }

  private String predict(String sizes, String sync) throws IOException {
    return CliRun.runBare("predict", result("minority-before"), "--members", sizes, "--sync", sync)
        .endsWith(ExitCode.OK)
        .out();
  }

  private String compare(String format) throws IOException {
    return CliRun.runBare(
            "compare", result("minority-before"), result("minority-after"), "-o", format)
        .endsWith(ExitCode.OK)
        .out();
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text);
  }

  private static List<String> slowMembers(JsonNode document) {
    return document
        .path("member_clients")
        .valueStream()
        .filter(member -> member.path("slow").asBoolean())
        .map(member -> member.path("member").asText())
        .toList();
  }

  @Test
  void theAnswerForTwoSizesNamesTheSlowMembersOnOneScreen() throws IOException {
    String answer = predict("5,7", "28ms");

    assertThat(answer).containsSubsequence("PREDICTED", "over all members", "new-4", "new-2");
    assertThat(answer.lines().filter(line -> !line.contains("etcd-bench ")))
        .hasSizeLessThanOrEqualTo(32)
        .allMatch(line -> line.length() <= 80);
  }

  @Test
  void compareNamesTheSlowMembersAndConfirmsEveryFigureInEachFormat() throws IOException {
    predict("5", "28ms");

    JsonNode json = json(compare("json"));

    JsonNode checks = json.at("/predictions/0/client_checks");
    assertThat(checks.findValuesAsText("figure"))
        .containsExactly("writes", "slowest_writes", "reads", "slowest_reads");
    assertThat(checks.findValuesAsText("held")).containsOnly("true");
    assertThat(slowMembers(json)).containsExactly("cp-4", "cp-5");
    assertThat(List.of(compare("text"), compare("md"), compare("html")))
        .allSatisfy(
            text ->
                assertThat(text.replaceAll("\\s+", " "))
                    .containsSubsequence(
                        "over all members", "through cp-4 and cp-5", "prediction held"));
    new JsonContract("compare-client-checks", "predict as JSON").requireMetBy(checks.toString());
    new JsonContract("compare-member-clients", "comparison.json")
        .requireMetBy(json.path("member_clients").toString());
  }

  @Test
  void aPredictionForFasterDisksDoesNotHold() throws IOException {
    predict("5", "5ms");

    assertThat(json(compare("json")).at("/predictions/0/client_checks").findValuesAsText("held"))
        .containsOnly("false");
    assertThat(compare("text")).doesNotContain("prediction held for");
  }

  @Test
  void aRoundTripThatExceedsTheProbesReadsWithholdsNothing() throws IOException {
    String prediction =
        CliRun.runBare("predict", result("cold-round-trip"), "--members", "5", "--json")
            .endsWith(ExitCode.OK)
            .out();

    // measured with two more members, both outside the quorum
    assertThat(
            json(prediction).at("/tests/0/predictions/0/predicted_latency_mean_ms/low").asDouble())
        .isBetween(2.9, 3.8);
  }

  /** new-2 was a round trip of about 42 ms away from the leader, and from the load generator. */
  @Test
  void aDistantMemberIsNotChargedForItsDistanceFromTheLoadGenerator() throws IOException {
    JsonNode json = json(CliRun.runBare("report", result("distant"), "-o", "json").out());

    assertThat(slowMembers(json)).containsExactly("new-2");
    assertThat(json.at("/member_clients/4/write_latency_mean_ms").asDouble())
        .isCloseTo(42 + 5, withinPercentage(10));
  }
}
