package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.InconclusiveException;
import org.etcdbench.api.Prediction;
import org.etcdbench.api.ScaleOut;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.testing.contract.JsonContract;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real results of clusters beside a kube-apiserver, whose clients sent 50 writes/s by default. */
@QuickSystemTest
class ClusterInUseTest {
  /** Five members, two of them slow. A compaction stopped run 4 of the writes to the leader. */
  private static final String STOPPED = "slow-under-writes";

  /** Like {@link #STOPPED}, but a compaction began 1.6 s before the end of one window. */
  private static final String BEHIND = "late-compaction-after";

  /** Like {@link #STOPPED}, with a read of 828 ms and a write of 5.8 s during the compaction. */
  private static final String LONG_STALL = "five-stopped";

  private static final Pattern LIMIT = Pattern.compile("--stop-if '?([^' ]+)");

  @TempDir private Path results;

  private String result(String name) throws IOException {
    Fixtures.unpack("scale-out/" + name + ".json", results.resolve(name + "/run.json"));
    return results.resolve(name).toString();
  }

  private String compare(String before, String after, String format) throws IOException {
    return CliRun.runBare("compare", result(before), result(after), "-o", format)
        .endsWith(ExitCode.OK)
        .out();
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text);
  }

  private static String unwrapped(String text) {
    return text.replaceAll("\\s+", " ");
  }

  @Test
  void theSummaryOfAStoppedResultHasTheFiguresOfItsCompletedRuns() throws IOException {
    String summary = unwrapped(CliRun.runBare("report", result(STOPPED)).out());

    assertThat(summary)
        .containsSubsequence("PRELIMINARY", "48.9 ms", "Run 4", "compaction", "p99>500ms")
        .doesNotContain("invalid");
  }

  @Test
  void aCompactionThatStoppedTheLoadIsAvoidedInsteadOfTolerated() throws IOException {
    assertThat(unwrapped(CliRun.runBare("report", result(LONG_STALL)).out()))
        .containsSubsequence("just after a compaction", "run writes", "--stop-if 'p99>500ms'");
  }

  @Test
  void aStallNearTheTimeoutsOfClientsGetsNoCommandUnlessACompactionCausedIt() throws IOException {
    Path file = Path.of(result(LONG_STALL), "run.json");
    Files.writeString(file, Files.readString(file).replace("db_compaction", "db_other"));

    assertThat(unwrapped(CliRun.runBare("report", file.toString()).out()))
        .containsSubsequence("PRELIMINARY", "Lower the load")
        .doesNotContain("run writes");
  }

  @ParameterizedTest
  @CsvSource({
    "p99>500ms, --remove=cp-4;cp-5,",
    "never, --remove=cp-4;cp-5,",
    "p99>50ms, --remove=cp-4;cp-5, p99>50ms",
    "p99>500ms, --members=7, p99>500ms",
    "p99>30s, --members=7, p99>1s",
    "never, --members=7, p99>1s"
  })
  void theNextMeasurementHasTheLimitOfThePredictedCluster(
      String given, String change, @Nullable String expected) throws IOException {
    Path file = Path.of(result(LONG_STALL), "run.json");
    Files.writeString(file, Files.readString(file).replace("p99>500ms", given));

    String out = CliRun.runBare("predict", file.toString(), change.replace(';', ',')).out();

    assertThat(out).contains(" run writes ");
    assertThat(LIMIT.matcher(out).results().map(found -> found.group(1)))
        .isEqualTo(Stream.ofNullable(expected).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "1/runs/2, just after a compaction;",
    "0/runs/0, end within about 2 min",
    "1/runs/2 0/runs/2, Lower the load"
  })
  void earlierCompactionsShowWhetherAMeasurementFitsBetweenTwo(String runs, String advice)
      throws IOException {
    Path file = Path.of(result(LONG_STALL), "run.json");
    JsonNode stored = json(Files.readString(file));
    for (String run : runs.split(" ", -1)) {
      ((ObjectNode) stored.at("/scenarios/" + run))
          .set("observed", stored.at("/scenarios/1/runs/3/observed"));
    }
    Files.writeString(file, stored.toString());

    assertThat(unwrapped(CliRun.runBare("report", file.toString()).out())).contains(advice);
  }

  @Test
  void aStopForALeaderChangeKeepsTheCompletedRunsToo() throws IOException {
    Path file = Path.of(result(STOPPED), "run.json");
    Files.writeString(file, Files.readString(file).replace("PROBE_LATENCY", "LEADER_CHANGED"));

    assertThat(unwrapped(CliRun.runBare("report", file.toString()).out()))
        .containsSubsequence("PRELIMINARY", "48.9 ms", "Run 4", "leader changed");
  }

  @Test
  void aLeaderChangeIsNoStopIfTheProfileTurnsTheGuardOff() throws IOException {
    Path file = Path.of(result(STOPPED), "run.json");
    JsonNode stored = json(Files.readString(file).replace("PROBE_LATENCY", "LEADER_CHANGED"));
    ((ObjectNode) stored.required("profile")).put("text", "stop-if: never").putArray("overrides");
    Files.writeString(file, stored.toString());

    assertThat(CliRun.runBare("report", file.toString()).out())
        .containsSubsequence("PARTIAL", "56.6", "leader changed")
        .doesNotContain("PRELIMINARY");
  }

  @Test
  void aStoppedResultKeepsItsStoredVerdictAndPassesNothing() throws IOException {
    String stopped = result(STOPPED);
    JsonNode report = json(CliRun.runBare("report", stopped, "-o", "json").out());

    assertThat(report.path("valid").asBoolean()).isFalse();
    assertThat(report.at("/rows/0/valid").asBoolean()).isFalse();
    CliRun.runBare("report", stopped, "--slo", "p99<10s").endsWith(ExitCode.INCONCLUSIVE);
    CliRun.runBare("report", stopped, "--slo", "p99<1ms").endsWith(ExitCode.REGRESSION);
    assertThat(CliRun.runBare("gate", stopped, "--baseline", result("minority-after")).code())
        .isIn(ExitCode.INVALID, ExitCode.NOT_COMPARABLE);
  }

  @Test
  void compareUsesTheCompletedRunsOfAStoppedResult() throws IOException {
    JsonNode json = json(compare("in-use-before", STOPPED, "json"));

    assertThat(json.path("headline").findValuesAsText("runs")).containsExactly("3", "4");
    assertThat(json.at("/headline/0/figure").asDouble()).isCloseTo(8.87, withinPercentage(1));
    assertThat(json.at("/headline/1/decision").asText()).isEqualTo("worse");
    assertThat(json.at("/omitted_runs/0/run").asInt()).isEqualTo(4);
    new JsonContract("compare-omitted-runs", "comparison.json")
        .requireMetBy(json.path("omitted_runs").toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "md", "html"})
  void everyFormatMarksThatComparisonAsPreliminary(String format) throws IOException {
    assertThat(unwrapped(compare("in-use-before", STOPPED, format)))
        .containsSubsequence("PRELIMINARY", "6.9 times", "cp-4 and cp-5")
        .contains("slow run is left out");
  }

  @Test
  void aPredictionFromAStoppedResultCanMissATargetButMeetsNone() throws IOException {
    String stopped = result(STOPPED);
    CliRun predicted =
        CliRun.runBare("predict", stopped, "--remove", "cp-5", "--slo", "mean<1s", "--json");

    JsonNode json = json(predicted.endsWith(ExitCode.INCONCLUSIVE).out());
    assertThat(json.path("preliminary").asBoolean()).isTrue();
    assertThat(json.at("/tests/0/measured_latency_mean_ms").asDouble())
        .isCloseTo(8.87, withinPercentage(1));
    assertThat(CliRun.runBare("report", stopped, "-o", "md").out())
        .contains("**PRELIMINARY.** For 4");
    Prediction prediction = EtcdBench.load(Path.of(stopped)).predict(ScaleOut.to(7)).get(0);
    assertThat(prediction.meets("mean<1ms")).isFalse();
    assertThatThrownBy(() -> prediction.meets("mean<1s")).isInstanceOf(InconclusiveException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "md", "html"})
  void aTestThatFellBehindLeadsTheComparisonAndChecksThePrediction(String format)
      throws IOException {
    CliRun compared = CliRun.runBare("compare", withPredictions(), result(BEHIND), "-o", format);

    assertThat(unwrapped(compared.endsWith(ExitCode.OK).out()))
        .containsPattern("RESULT.{0,150} 47.5 ms instead of 2.1")
        .containsSubsequence("1 of 5 runs", "cp-4 and cp-5", "Writes to the leader")
        .containsSubsequence("44 (34 to 56)", "47.5")
        .doesNotContain("Undecided", "not measured");
  }

  @Test
  void aTestThatFellBehindIsWorseInTheHeadlineAndKeepsItsStoredVerdict() throws IOException {
    JsonNode json = json(compare("late-compaction-before", BEHIND, "json"));

    assertThat(json.path("headline").findValuesAsText("decision"))
        .containsExactly("unclear", "worse");
    assertThat(json.at("/headline/1/figure").asDouble()).isCloseTo(47.5, withinPercentage(1));
    assertThat(json.at("/headline/1/base_figure").asDouble()).isCloseTo(2.08, withinPercentage(1));
    assertThat(json.required("rows").required(3).required("valid").asBoolean()).isFalse();
  }

  @Test
  void aTestThatFailedIsNamedAndNotCheckedAgainstThePrediction() throws IOException {
    String before = withPredictions();
    Path after = Path.of(result(BEHIND), "run.json");
    Files.writeString(after, Files.readString(after).replace("OVERLOADED", "ERRORS"));

    assertThat(unwrapped(CliRun.runBare("compare", before, after.toString()).out()))
        .containsSubsequence("INVALID", "47.5 ms", "failed", "earlier prediction", "failed")
        .doesNotContain("not measured", "44 (34 to 56)");
  }

  private String withPredictions() throws IOException {
    String before = result("late-compaction-before");
    Fixtures.unpack(
        "scale-out/late-compaction-predictions.json", Path.of(before, "predictions.json"));
    return before;
  }

  @Test
  void aCompactionInOneRunIsAReasonToRepeatAndNotToLowerTheRate() throws IOException {
    assertThat(unwrapped(CliRun.runBare("report", result(BEHIND)).out()))
        .containsSubsequence("INVALID", "compacted", "run writes")
        .doesNotContain("lower rate");
  }

  @Test
  void readsThatWereSlowWithoutALoadGetALimitAndNoAdviceToLowerIt() throws IOException {
    assertThat(unwrapped(CliRun.runBare("report", result("slow-already")).out()))
        .containsSubsequence("PARTIAL", "cp-6 and cp-7", "32 ms to sync", "etcd-bench", "p99>1s")
        .doesNotContain("Lower the load", "During this load");
  }

  @ParameterizedTest
  @CsvSource({
    "no-traffic, heavy-traffic, 0, 200, true",
    "no-traffic, growth-after, 0, 50, true",
    "heavy-traffic, growth-after, 200, 50, true",
    "growth-before, growth-after, 50, 50, false"
  })
  void compareStatesTheWritesOfOtherClientsAndWhetherTheyDiffer(
      String before, String after, double beforePerSec, double afterPerSec, boolean differ)
      throws IOException {
    JsonNode json = json(compare(before, after, "json"));
    String text = unwrapped(compare(before, after, "text"));

    assertThat(json.at("/other_writes_per_sec/0").asDouble())
        .isBetween(0.9 * beforePerSec, 1.1 * beforePerSec + 1);
    assertThat(json.at("/other_writes_per_sec/1").asDouble())
        .isCloseTo(afterPerSec, withinPercentage(10));
    assertThat(json.path("other_writes_differ").asBoolean()).isEqualTo(differ);
    assertThat(text.matches(".*RESULT.*traffic differs.* Writes .*Probe reads.*"))
        .isEqualTo(differ);
    assertThat(text).containsIgnoringCase("other clients sent").doesNotContain("Estimated causes");
  }

  @Test
  void theBarsOfTheProbeHaveTheScaleOfTheTests() throws IOException {
    String page = CliRun.runBare("compare", withPredictions(), result(BEHIND), "-o", "html").out();

    assertThat(page)
        .containsPattern("width=\"85%\"[^\n]*</svg> 47.5 ms")
        .containsPattern("width=\"64.[5-7]%\"[^\n]*</svg> 36.1 ms");
  }

  @Test
  void aChangeOfTrafficKeepsSlowDisksFromBeingCalledTheCause() throws IOException {
    // the later result was measured with another Java version
    CliRun compared =
        CliRun.runBare("compare", result("heavy-traffic"), result("after"), "--ignore-fingerprint");

    assertThat(unwrapped(compared.out()))
        .contains("traffic differs", "to sync")
        .doesNotContain("cause most", "Estimated causes");
  }

  @Test
  void anOrdinaryGrowthGetsAShortAnswerInMilliseconds() throws IOException {
    String text = compare("growth-before", "growth-after", "text");

    assertThat(unwrapped(text)).containsSubsequence("Undecided", "5.0 ms", "3.6", "noise", "98%");
    assertThat(text.lines()).hasSizeLessThanOrEqualTo(20);
  }

  /** The measured 5.0 ms is just above the predicted interval. */
  @Test
  void aNearMissIsWithinNoiseButDoesNotHold() throws IOException {
    assertThat(heldAndWithinNoise("growth-before", "growth-after", "--members=5"))
        .containsExactly(false, true);
  }

  /** The new members took 28 ms to sync. */
  @Test
  void aFarMissIsNotWithinNoise() throws IOException {
    assertThat(heldAndWithinNoise("before", "after", "--members=7")).containsExactly(false, false);
  }

  private List<Boolean> heldAndWithinNoise(String before, String after, String plan)
      throws IOException {
    CliRun.runBare("predict", result(before), plan).endsWith(ExitCode.OK);
    JsonNode check = json(compare(before, after, "json")).required("predictions").required(0);
    return List.of(check.required("held").asBoolean(), check.required("within_noise").asBoolean());
  }
}
