package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Results of {@code bench-jmh/member-clients}: seven members, of which m4 to m7 took 28 ms to sync,
 * and later ones without two or all of those.
 */
@QuickSystemTest
class FewerMembersTest {
  @TempDir private Path results;

  private String result(String name) throws IOException {
    Fixtures.unpack("scale-out/" + name + ".json", results.resolve(name + "/run.json"));
    return results.resolve(name).toString();
  }

  private CliRun predict(String from, String options) throws IOException {
    return CliRun.runBare(
            Stream.concat(Stream.of("predict", result(from)), Stream.of(options.split(" ", -1)))
                .toArray(String[]::new))
        .endsWith(ExitCode.OK);
  }

  private JsonNode prediction(String from, String plan) throws IOException {
    return new ObjectMapper()
        .readTree(predict(from, plan + " --json").out())
        .at("/tests/0/predictions/0");
  }

  private String compare(String base, String other, String format) throws IOException {
    return CliRun.runBare("compare", result(base), result(other), "-o", format)
        .endsWith(ExitCode.OK)
        .out()
        .replaceAll("\\s+", " ");
  }

  @Test
  void theFastMembersArePredictedAsTheyWereThenMeasured() throws IOException {
    JsonNode three = prediction("slow-seven", "--members 3");

    assertThat(three.at("/clients/writes/predicted_ms/value").asDouble())
        .isCloseTo(1.2, within(0.3));
    assertThat(three.at("/predicted_latency_mean_ms/value").asDouble()).isCloseTo(1.0, within(0.3));
    assertThat(
            new ObjectMapper()
                .readTree(compare("slow-seven", "back-to-three", "json"))
                .findValuesAsText("held"))
        .containsExactly("true", "true", "true");
  }

  @Test
  void theAnswerHasTheLostToleranceAndNotItsOwnPlan() throws IOException {
    assertThat(predict("slow-seven", "--members 3").out().replaceAll("\\s+", " "))
        .contains("only 1 member failure instead of 3")
        .doesNotContain("do without");
  }

  @Test
  void slowDisksThatRemainAreNotCalledDistant() throws IOException {
    assertThat(predict("slow-seven", "--members 5").out())
        .contains("slow member waits")
        .doesNotContain("distant");
  }

  @Test
  void theChartShowsTheWritesThatTheAnswerIsAbout() throws IOException {
    predict("back-to-five", "--members 3");

    assertThat(CliRun.runBare("report", result("back-to-five"), "-o", "html").out())
        .contains("Latency of writes over all members")
        .doesNotContain("Latency of writes to the leader");
  }

  /** The slow members' writes took 47.5 ms on average, which includes a compaction. */
  @Test
  void whatDelayedOnlyTheSlowMembersLeavesWithThem() throws IOException {
    JsonNode three = prediction("late-compaction-after", "--remove cp-4,cp-5");

    // measured before they joined
    assertThat(three.at("/clients/writes/predicted_ms/value").asDouble())
        .isCloseTo(2.1, within(0.4));
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "md", "html"})
  void aComparisonGoesFromTheLargerSizeAndHasNoAdviceForIt(String format) throws IOException {
    assertThat(compare("slow-seven", "back-to-three", format))
        .contains("from 41.5 to 1.0 ms", "disks -32.9", "28 ms to sync")
        .doesNotContain("from 1.0 to", "a faster one", "With equal disks");
  }

  @Test
  void membersThatHaveLeftGetNoAdviceIfTheLaterResultIsTheBaseline() throws IOException {
    assertThat(compare("back-to-three", "slow-seven", "text"))
        .contains("from 1.0 to 41.5 ms")
        .doesNotContain("a faster one");
  }

  @Test
  void slowMembersThatRemainStillGetAdvice() throws IOException {
    assertThat(compare("slow-seven", "back-to-five", "text"))
        .containsSubsequence("With 5 members, no write", "m4 and m5 take 28 ms", "a faster one")
        .containsOnlyOnce("a faster one");
  }

  @Test
  void theRemovalOfASlowMinorityBeginsWithTheWritesOverAllMembers() throws IOException {
    assertThat(compare("back-to-five", "back-to-three", "text"))
        .containsPattern("instead of 5, [^.]*over all members: 1.2 ms instead of 41.5");
  }

  @ParameterizedTest
  @CsvSource({"--sync 28s, true", "--round-trip 1.5s, true", "--sync 900ms, false"})
  void aTimeOfSecondsGetsAWarning(String option, boolean warns) throws IOException {
    assertThat(predict("before", "--members 4 " + option).err().contains("WARNING"))
        .isEqualTo(warns);
  }
}
