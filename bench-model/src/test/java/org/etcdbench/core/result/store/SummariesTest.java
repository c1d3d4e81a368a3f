package org.etcdbench.core.result.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import org.assertj.core.util.DoubleComparator;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.MemberCosts;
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
            Path.of("../bench-model/src/test/results/20261220T081150Z-cluster-size/run.json"),
            directory.resolve("run.json"));
    first = new Summaries().load(directory);
  }

  @Test
  void servesSummariesFromTheCache() throws IOException {
    assertThat(first)
        .usingRecursiveComparison()
        .ignoringFields("scenarios.verdict", "scenarios.memberCosts")
        .withComparatorForFields(new DoubleComparator(0.001), "scenarios.okPerSec")
        .isEqualTo(ResultStore.loadSummary(directory));
    FileTime written = Files.getLastModifiedTime(json);
    Files.write(json, new byte[(int) Files.size(json)]);
    Files.setLastModifiedTime(json, written);

    assertThat(new Summaries().load(directory)).isEqualTo(first);
  }

  @Test
  void derivesTheCostsOfAnOlderResultFromItsRuns() throws IOException {
    assertThat(first.scenarios().get(0).recordedCosts())
        .contains(MemberCosts.of(ResultStore.load(directory).scenarios().get(0)));
  }

  @Test
  void aNewResultStatesItsCostsOutsideItsRuns() throws IOException {
    Files.write(json, RunJson.write(ResultStore.load(directory)));
    MemberCosts derived = first.scenarios().get(0).recordedCosts().orElseThrow();
    MemberCosts stated =
        ResultStore.loadSummary(directory).scenarios().get(0).recordedCosts().orElseThrow();

    assertThat(stated.get(MemberCost.CPU)).isCloseTo(derived.get(MemberCost.CPU), within(0.001));
    assertThat(stated.get(MemberCost.DISK_BYTES)).isNaN();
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
        .withEqualsForType(MemberCosts::equals, MemberCosts.class)
        .isEqualTo(first);
    assertThat(slim.scenarios()).allMatch(row -> row.recordedService().isEmpty());
  }
}
