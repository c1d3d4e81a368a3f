package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.testing.RecordBuilder;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exercises calls that {@code docs/guides/library.md} lists. */
class GateExampleTest {

  private final Result result = startedDaysAgo(0);

  @TempDir private Path folder;

  private void gate() {
    GateDecision decision = result.gate(folder);
    decision.assertNoRegression();
  }

  /** The rows of the reference result that have enough requests for a p99 in every run. */
  private static Result startedDaysAgo(int days) {
    Result stored =
        EtcdBench.load(Path.of("../bench-model/src/test/results/20261220T081150Z-cluster-size"));
    return startedDaysAgo(stored.details(), row -> row.scenario().load().conns() > 1, days);
  }

  private static Result startedDaysAgo(BenchResult all, Predicate<ScenarioResult> kept, int days) {
    Duration ago = Duration.ofDays(days);
    List<ScenarioResult> rows = all.scenarios().stream().filter(kept).toList();
    return new Result(
        RecordBuilder.copyOf(all)
            .with(BenchResult::startedAt, all.startedAt().minus(ago))
            .with(BenchResult::endedAt, all.endedAt().minus(ago))
            .with(BenchResult::scenarios, rows)
            .build(),
        Optional.empty());
  }

  @Test
  void decidesOnlyWhenThereAreEnoughEarlierResults() {
    assertThatThrownBy(this::gate)
        .isInstanceOf(InconclusiveException.class)
        .hasMessageStartingWith("no baseline");

    startedDaysAgo(1).keep(folder);

    assertThatThrownBy(this::gate)
        .isInstanceOf(InconclusiveException.class)
        .hasMessageStartingWith("INCONCLUSIVE");
    assertThat(result.gate(folder).inconclusive()).isTrue();
    assertThat(result.gate(folder).regression()).isFalse();
  }

  @Test
  void decidesFromOneEarlierResultIfTheSpreadIsGiven() {
    puts(2, 1).keep(folder);
    Result slower = puts(9.2, 0);

    assertThat(slower.gate(folder).inconclusive()).isTrue();
    assertThat(slower.gate(folder).toString()).contains("startSpreadPct").doesNotContain(" --");
    assertThat(slower.gate(folder, 10).regression()).isTrue();
    assertThat(slower.gate(EtcdBench.load(folder.resolve("latest")), 10).regression()).isTrue();
    puts(2, 0).gate(folder, 1).assertNoRegression();
    assertThatIllegalArgumentException().isThrownBy(() -> slower.gate(folder, 0));
  }

  @Test
  void aLossFailsUntilItIsAccepted() {
    IntStream.range(15, 20).forEach(days -> puts(2, days).keep(folder));
    IntStream.range(3, 15).forEach(days -> puts(9.2, days).keep(folder));
    Result slower = puts(9.2, 2);

    assertThatThrownBy(slower.gate(folder)::assertNoRegression)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("result.accept(folder)");

    slower.accept(folder);

    slower.gate(folder).assertNoRegression();
    puts(9.2, 1).gate(folder).assertNoRegression();
    assertThat(puts(20, 0).gate(folder).regression()).isTrue();
    assertThatIllegalArgumentException().isThrownBy(() -> slower.accept(folder.resolve("none")));
  }

  @Test
  void aResultThatWasKeptFiveTimesIsOneEarlierResult() {
    IntStream.range(0, 5).forEach(copy -> puts(2, 1).keep(folder));

    assertThatThrownBy(puts(2, 0).gate(folder)::assertNoRegression)
        .isInstanceOf(InconclusiveException.class);
  }

  private static Result puts(double meanMs, int daysAgo) {
    return startedDaysAgo(
        new ResultSamples().row(ResultSamples.put(3), 5, meanMs).build(), row -> true, daysAgo);
  }

  @Test
  @QuickSystemTest
  void doesNotPassThePreviousNightWhenTheNewestRunWasKilled() throws IOException {
    Path baseline = startedDaysAgo(1).keep(folder);
    Path previous = result.keep(folder);
    String killed = "20990101T000000Z-cluster-size";
    Files.createDirectory(folder.resolve(killed));
    Result latest = EtcdBench.load(folder.resolve("latest"));

    assertThatThrownBy(() -> latest.gate(folder))
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContaining(killed);
    assertThatThrownBy(() -> latest.gate(EtcdBench.load(baseline)))
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContaining(killed);
    assertThat(EtcdBench.load(previous).gate(folder).regression()).isFalse();
  }
}
