package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PredictionTest {
  private final Result reference =
      EtcdBench.load(Path.of("..", "results", "reference", "20261227T051019Z-cluster-size"));

  @Test
  void predictsEachTestOfWritesToTheLeaderAtEachSize() {
    List<Prediction> predictions = reference.predict(ScaleOut.to(5, 7).sync(Duration.ofMillis(28)));

    assertThat(predictions).extracting(Prediction::members).containsExactly(5, 7, 5, 7);
    assertThat(predictions.get(0).meanLatencyMs().orElseThrow().value()).isLessThan(4);
    assertThat(predictions.get(1).meanLatencyMs().orElseThrow().value()).isBetween(28.0, 34.0);
  }

  @Test
  void refusesSizesThatAreNotLarger() {
    assertThatIllegalArgumentException().isThrownBy(() -> reference.predict(ScaleOut.to(3)));
  }
}
