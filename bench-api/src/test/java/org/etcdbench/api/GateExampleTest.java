package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An example of {@code docs/library.md}. */
class GateExampleTest {

  private final Result result =
      EtcdBench.load(Path.of("../bench-core/src/test/resources/org/etcdbench/core/result/store/e668f1c/workers"));

  @TempDir private Path folder;

  private void gate() {
    GateDecision decision = result.gate(folder);
    decision.assertNoRegression();
  }

  private void saveAnEqualResultFrom(int daysBefore) {
    BenchResult now = result.details();
    Duration ago = Duration.ofDays(daysBefore);
    new Result(
            new BenchResult(
                now.schemaVersion(),
                now.id(),
                now.status(),
                now.startedAt().minus(ago),
                now.endedAt().minus(ago),
                now.profile(),
                now.environment(),
                now.scenarios()),
            Optional.empty())
        .keep(folder);
  }

  @Test
  void decidesOnlyWhenThereAreEnoughEarlierResults() {
    assertThatThrownBy(this::gate)
        .isInstanceOf(InconclusiveException.class)
        .hasMessageStartingWith("no baseline");

    saveAnEqualResultFrom(1);

    assertThatThrownBy(this::gate)
        .isInstanceOf(InconclusiveException.class)
        .hasMessageStartingWith("INCONCLUSIVE");
    assertThat(result.gate(folder).regression()).isFalse();
  }
}
