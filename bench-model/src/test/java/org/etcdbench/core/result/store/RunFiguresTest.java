package org.etcdbench.core.result.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.etcdbench.core.result.ResultSummary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunFiguresTest {
  private static final String STORED = "src/test/resources/org/etcdbench/core/result/store/";
  private static final String PROFILE = "\n  \"profile\": {";

  @TempDir private Path directory;

  /** Makes a real result one side of a pair. */
  private Path side(String result) throws IOException {
    return Files.writeString(
        directory.resolve(ResultStore.RUN_JSON),
        Files.readString(Path.of(result, ResultStore.RUN_JSON))
            .replace(PROFILE, PROFILE + "\"pair\": {\"index\": 1, \"partner\": \"other\"},"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../results/reference/20270105T195726Z-quick",
        STORED + "8f97aa79/kubernetes",
        STORED + "8f97aa79/ssh",
        STORED + "e668f1c/watch"
      })
  void givesTheSummaryOfTheWholeResult(String result) throws IOException {
    Path file = side(result);

    assertThat(RunFigures.ofSide(file, true)).contains(ResultSummary.of(ResultStore.load(file)));
  }

  @Test
  void leavesOtherResultsToTheGeneralReader() throws IOException {
    assertThat(RunFigures.ofSide(Path.of(STORED, "e668f1c/watch/run.json"), true)).isEmpty();
    assertThat(RunFigures.ofSide(side(STORED + "e668f1c/disturb"), true)).isEmpty();
    assertThat(RunFigures.ofSide(side(STORED + "e668f1c/workers"), true)).isEmpty();
  }

  @Test
  void aCacheWithoutServiceTimesIsReplacedWhenTheyAreNeeded() throws IOException {
    side(STORED + "e668f1c/watch");

    assertThat(Summaries.ofResponseTimes().load(directory).scenarios().get(0).service()).isNull();
    assertThat(new Summaries().load(directory).scenarios().get(0).service()).isNotNull();
  }

  @Test
  void aDamagedHistogramIsStillDescribed() throws IOException {
    Path file = side(STORED + "e668f1c/watch");
    Files.writeString(file, Files.readString(file).replace("\"HISTF", "\"?"));

    assertThatThrownBy(() -> new Summaries().load(directory))
        .isInstanceOf(ResultFormatException.class)
        .hasMessageContaining("not a compressed HdrHistogram");
  }
}
