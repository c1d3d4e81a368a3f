package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Slo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowLatenciesTest {
  /** Requests that took 1 µs, 2 µs and so on. */
  private static ResultSamples evenly(int requests) {
    Latency times =
        Latency.ofValues(LongStream.rangeClosed(1, requests).map(us -> us * 1000).toArray());
    IterationResult iteration =
        ResultParts.iteration(
                times.sumNs(), List.of(new OutcomeResult(Outcome.OK, times, times, null)))
            .build();
    ResultSamples samples = new ResultSamples();
    return samples.row(ResultSamples.put(3), List.of(samples.run(1, List.of(iteration))));
  }

  private static Row row(ResultSamples samples) {
    return new Result(samples.build(), Optional.empty()).row("put");
  }

  @ParameterizedTest
  @ValueSource(doubles = {10, 33.3, 50, 95, 99.95, 99.99})
  void hasAnyPercentile(double percent) {
    assertThat((double) row(evenly(100_000)).percentile(percent).toNanos())
        .isCloseTo(percent * 1e6, withinPercentage(0.2));
  }

  @Test
  void hasTheExactMeanAndTheSamePercentilesByEitherMethod() {
    Row row = row(evenly(1000));

    assertThat(row.mean()).hasNanos(500_500);
    assertThat(row.percentile(99)).isEqualTo(row.p99());
    assertThat(row.percentile(50)).isEqualTo(row.p50());
  }

  @Test
  void aPercentileNeedsTenRequestsOnEitherSide() {
    assertThat(row(evenly(10_000)).percentile(99.9)).isPositive();
    assertThatThrownBy(() -> row(evenly(9_999)).percentile(99.9))
        .isInstanceOf(InconclusiveException.class);
    assertThatThrownBy(() -> row(evenly(999)).percentile(1))
        .isInstanceOf(InconclusiveException.class);
  }

  @Test
  void aPercentileIsWithheldWithItsNeighbor() {
    Row row = row(evenly(10_000).withholding(Slo.Figure.P99));

    assertThat(row.percentile(90)).isPositive();
    assertThatThrownBy(() -> row.percentile(95)).isInstanceOf(InconclusiveException.class);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 100, -1, Double.NaN})
  void refusesAPercentileOutsideItsRange(double percent) {
    assertThatIllegalArgumentException().isThrownBy(() -> row(evenly(100)).percentile(percent));
  }
}
