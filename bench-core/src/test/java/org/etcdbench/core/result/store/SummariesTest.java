package org.etcdbench.core.result.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import org.etcdbench.core.result.ResultSummary;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SummariesTest {
  @TempDir private Path directory;
  private Path json;
  private ResultSummary first;

  @BeforeEach
  void loadOnce() throws IOException {
    json =
        Files.copy(
            Path.of("../bench-core/src/test/results/20261220T081150Z-cluster-size/run.json"),
            directory.resolve("run.json"));
    first = new Summaries().load(directory);
  }

  @Test
  void servesSummariesFromTheCache() throws IOException {
    assertThat(first)
        .usingRecursiveComparison()
        .ignoringFields("scenarios.verdict")
        .isEqualTo(ResultStore.loadSummary(directory));
    FileTime written = Files.getLastModifiedTime(json);
    Files.write(json, new byte[(int) Files.size(json)]);
    Files.setLastModifiedTime(json, written);

    assertThat(new Summaries().load(directory)).isEqualTo(first);
  }

  @Test
  void refreshesAStaleCache() throws IOException {
    Files.writeString(json, Files.readString(json).replace(first.id(), "other"));

    assertThat(new Summaries().load(directory).id()).isEqualTo("other");
  }

  @Test
  void toleratesATruncatedOrUnwritableCache() throws IOException {
    Path cache = directory.resolve(Summaries.FILE);
    Files.write(cache, Arrays.copyOf(Files.readAllBytes(cache), 500));
    assertThat(new Summaries().load(directory)).isEqualTo(first);

    Files.delete(cache);
    Files.createDirectory(cache);
    assertThat(new Summaries().load(directory)).isEqualTo(first);
  }

  @Test
  void canLoadResponseTimesOnly() throws IOException {
    ResultSummary slim = Summaries.ofResponseTimes().load(directory);
    assertThat(slim)
        .usingRecursiveComparison()
        .ignoringFields("scenarios.service", "scenarios.startDelay")
        .isEqualTo(first);
    assertThat(slim.scenarios()).allMatch(row -> row.recordedService().isEmpty());
  }
}
