package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.cli.GentleNights.HEALTHY;
import static org.etcdbench.cli.GentleNights.SLOW;
import static org.etcdbench.cli.GentleNights.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.io.file.PathUtils;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.PairSamples;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.store.LatestLink;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A loss in a folder of nights fails until it ends or is accepted. */
class GateAcceptTest {
  @TempDir private Path directory;
  private Path results;
  private GentleNights nights;

  @BeforeEach
  void measureHealthyNights() throws IOException {
    results = directory.resolve("results");
    nights = new GentleNights(results);
    nights.keep(HEALTHY);
  }

  @Test
  void aLossFailsAfterManyNightsAndPassesWhenItEnds() throws IOException {
    Path tonight = nights.keep(slow(20));

    JsonNode decision = json(nights.gate(tonight, "--json").endsWith(ExitCode.REGRESSION));

    assertThat(decision.get("worse_since").asText()).isEqualTo("20260107T000000Z-quick");
    assertThat(decision.get("baselines")).hasSize(HEALTHY.length);
    assertThat(decision.at("/figures/1/ratio").asDouble()).isBetween(6.0, 7.0);
    assertThat(nights.codes(4.5, 2.0, 1.9)).containsExactly(10, 0, 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 12})
  void thePrintedCommandAcceptsOnlyThisLoss(int slowNights) throws IOException {
    Path tonight = nights.keep(slow(slowNights));
    LatestLink.pointTo(tonight);

    String[] command = printedCommand(results.resolve("latest"));
    CliRun.runBare(command).endsWith(ExitCode.OK);

    assertThat(command).containsExactly("gate", "--accept", tonight.toRealPath().toString());
    assertThat(
            json(nights.gate(tonight, "--json").endsWith(ExitCode.OK)).get("accepted").asBoolean())
        .isTrue();
    JsonNode next = json(nights.gate(nights.keep(SLOW), "--json").endsWith(ExitCode.OK));
    assertThat(next.at("/figures/1/baseline_runs").asInt()).isEqualTo(Math.min(slowNights, 10));
    assertThat(nights.codes(13.2, 25, 25, 25, 25)).containsExactly(0, 10, 10, 10, 10);
  }

  @Test
  void acceptingAnEarlierNightCoversTheLaterOnesAtItsLevelButNoLowerOne() throws IOException {
    Path first = nights.keep(SLOW);
    Path same = nights.keep(slow(3));
    Path lower = nights.keep(30, 31, 29);

    CliRun.runBare("gate", "--accept", first.toString()).endsWith(ExitCode.OK);

    nights.gate(same).endsWith(ExitCode.OK);
    nights.gate(lower).endsWith(ExitCode.REGRESSION);
  }

  @Test
  void aResultFromElsewhereIsSavedWithItsAcceptance() throws IOException {
    Path elsewhere = nights.keepIn(directory.resolve("workspace"), SLOW);
    String[] command = printedCommand(elsewhere);

    CliRun.runBare(command).endsWith(ExitCode.OK);
    CliRun.runBare(command).endsWith(ExitCode.OK);

    nights.gate(elsewhere).endsWith(ExitCode.OK);
    PathUtils.deleteDirectory(directory.resolve("workspace"));
    assertThat(nights.codes(SLOW)).containsExactly(ExitCode.OK);
  }

  @Test
  void aFixedBaselineOffersNoAcceptanceAndIgnoresIt() throws IOException {
    String pinned = nights.keep(1.9).toString();
    String slow = nights.keep(SLOW).toString();

    CliRun.runBare("gate", "--baseline", pinned, "--accept", slow).endsWith(ExitCode.USAGE);
    CliRun.runBare("gate", "--pin", "r", "--accept", slow).endsWith(ExitCode.USAGE);
    CliRun.runBare("gate", "--accept", slow).endsWith(ExitCode.OK);

    assertThat(
            CliRun.runBare("gate", "--baseline", pinned, slow).endsWith(ExitCode.REGRESSION).out())
        .doesNotContain("--accept");
  }

  @Test
  void neitherAnInvalidResultNorAPairCanBeAccepted() throws IOException {
    BenchResult partial =
        new ResultSamples()
            .status(BenchResult.Status.INTERRUPTED)
            .row(ResultSamples.put(3), 5, 1.6)
            .build();
    Path invalid = KeptResults.keep(results, "2026-02-01T00:00:00Z", partial);
    Path build = KeptResults.keepAll(results, new PairSamples().add(1, 1.2).results());

    CliRun.runBare("gate", "--accept", invalid.toString()).endsWith(ExitCode.INVALID);
    CliRun.runBare("gate", "--accept", build.toString()).endsWith(ExitCode.USAGE);

    assertThat(results.resolve("baselines.json")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"r\":null}", "{\"r\":[null]}", "{\"@accepted\": [\"2026"})
  void aDamagedFileOfBaselinesIsNamedAndKept(String content) throws IOException {
    Path file = Files.writeString(results.resolve("baselines.json"), content);
    String tonight = nights.keep(2.0).toString();

    for (List<String> options :
        List.of(
            List.of("--baseline", "r"),
            List.of("--baseline", results.toString()),
            List.of("--pin", "r"),
            List.of("--accept", "--full"))) {
      CliRun run = CliRun.runBare("gate", options.get(0), options.get(1), tonight);

      assertThat(run.endsWith(ExitCode.USAGE).err()).contains(file.toString());
    }
    assertThat(file).hasContent(content);
  }

  @Test
  void copiesOfOneResultCountOnceInAPinnedBaseline(@TempDir Path folder) throws IOException {
    Path original = nights.keepIn(folder, 2.0);
    String tonight = nights.keepIn(folder, 2.0).toString();
    for (int copy = 1; copy < 5; copy++) {
      PathUtils.copyDirectory(original, Files.createDirectory(folder.resolve("copy" + copy)));
    }
    Files.writeString(
        folder.resolve("baselines.json"),
        "{\"r\": [\"%s\", \"copy1\", \"copy1\", \"copy2\", \"copy3\", \"copy4\"]}"
            .formatted(original.getFileName()));

    CliRun run = CliRun.runBare("gate", "--baseline", "r", tonight, "--json");

    assertThat(json(run.endsWith(ExitCode.INCONCLUSIVE)).at("/figures/1/baseline_runs").asInt())
        .isOne();
  }

  private static double[] slow(int count) {
    return IntStream.range(0, count).mapToDouble(night -> SLOW + 0.1 * (night % 3)).toArray();
  }

  /** The arguments of the command that a failure ends with. */
  private String[] printedCommand(Path result) {
    List<String> lines = nights.gate(result).endsWith(ExitCode.REGRESSION).out().lines().toList();
    String last = lines.get(lines.size() - 1).strip();
    return last.substring(last.indexOf(' ') + 1).split(" ", -1);
  }
}
