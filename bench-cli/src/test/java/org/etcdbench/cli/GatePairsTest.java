package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.PairSamples;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The baseline that {@code gate} takes from a folder of pairs. */
class GatePairsTest {
  @TempDir private Path pairs;
  @TempDir private Path elsewhere;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aBuildIsComparedWithItsOwnReference(boolean recorded) throws IOException {
    PairSamples nights = recorded ? new PairSamples() : new PairSamples().unrecorded();
    List<BenchResult> sides = nights.add(2, 1.1).results();
    KeptResults.keepAll(pairs, sides);

    JsonNode answer = json(gate(pairs, sides.get(3)).endsWith(ExitCode.REGRESSION));

    assertThat(answer.get("baseline").asText()).isEqualTo(sides.get(2).id());
    assertThat(answer.get("draws").asText()).isEqualTo("runs");
  }

  @Test
  void anUnchangedBuildPassesInItsFirstNight() throws IOException {
    List<BenchResult> sides = new PairSamples().add(1, 1).results();
    KeptResults.keepAll(pairs, sides);

    gate(pairs, sides.get(1)).endsWith(ExitCode.OK);
  }

  @Test
  void aRenamedReferenceIsFound() throws IOException {
    List<BenchResult> sides = new PairSamples().add(2, 1.1).results();
    KeptResults.keepAll(pairs, sides);
    Files.move(pairs.resolve(sides.get(2).id()), pairs.resolve("reference"));

    gate(pairs, sides.get(3)).endsWith(ExitCode.REGRESSION);
  }

  @Test
  void aBuildThatLostItsReferenceHasNoBaseline() throws IOException {
    List<BenchResult> sides = new PairSamples().add(2, 1.1).results();
    KeptResults.keepAll(pairs, List.of(sides.get(0), sides.get(1), sides.get(3)));

    gate(pairs, sides.get(3)).endsWith(ExitCode.NOT_COMPARABLE);
  }

  @Test
  void aResultFromElsewhereIsComparedWithOneSideOfThePairs() throws IOException {
    List<BenchResult> sides = new PairSamples().add(4, 1.1).results();
    KeptResults.keepAll(pairs, sides.subList(0, 6));
    BenchResult alone = alone(sides.get(7));
    KeptResults.keepAll(elsewhere, List.of(sides.get(6), sides.get(7), alone));

    assertThat(baselines(alone)).hasSize(3).allMatch(id -> id.endsWith("-b"));
    assertThat(baselines(sides.get(7))).hasSize(3).allMatch(id -> id.endsWith("-b"));
    assertThat(baselines(sides.get(6))).hasSize(3).allMatch(id -> id.endsWith("-a"));
  }

  private static BenchResult alone(BenchResult side) {
    return RecordBuilder.copyOf(side)
        .with(BenchResult::id, "20260104T020001Z-regression")
        .with(BenchResult::profile, ResultParts.profile("regression", "", List.of()))
        .build();
  }

  private List<String> baselines(BenchResult result) throws IOException {
    return json(gate(elsewhere, result))
        .get("baselines")
        .valueStream()
        .map(JsonNode::asText)
        .toList();
  }

  private CliRun gate(Path folder, BenchResult result) {
    return CliRun.runBare(
        "gate", "--json", "--baseline", pairs.toString(), folder.resolve(result.id()).toString());
  }

  private static JsonNode json(CliRun run) throws IOException {
    return new ObjectMapper().readTree(run.out());
  }
}
