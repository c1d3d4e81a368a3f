package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the summary of a mixed workload with phases. */
class MixAnswerTest {
  @TempDir private Path directory;

  @Test
  void rareCallsHaveTheirLongestTimeAndPhasesOfAnInvalidTestAreNoAnswer() throws IOException {
    Path profile =
        Files.writeString(
            directory.resolve("mix.yaml"),
            "{ runs: 1, driver: loopback, generator-warmup: 0s, warmup: { iterations: 0 }, scenarios:"
                + " [{ mix: [{ operation: put, rate: 100 }, { operation: list-all, rate: 5 }], phases: [{ time: 1s }] }] }");
    CliRun.runBare("run", profile.toString(), "--out", directory.toString()).measures(directory);
    File json = directory.resolve("latest/run.json").toFile();
    JsonNode result = new ObjectMapper().readTree(json);
    ((ArrayNode) result.at("/scenarios/0/verdict/findings"))
        .removeAll()
        .addObject()
        .put("code", "LEADER_CHANGED")
        .put("message", "m2 leads");
    new ObjectMapper().writeValue(json, result);

    String answer = CliRun.runBare("report", json.toString()).out();

    assertThat(answer)
        .contains("(ms)", " max", "INVALID")
        .doesNotContain("kept up")
        .containsPattern("full lists.* - .*\\d");
  }
}
