package org.etcdbench.report.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.scenario.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The request with rank r takes r ms, so a bound is its own rank. */
class PercentileTest {
  private static final long NS_PER_MS = 1_000_000;

  /** Each rank is the largest r for which P(Binomial(n, p) >= r) is at least 95%. */
  @ParameterizedTest
  @CsvSource({
    "latency.p99, 1, 1",
    "latency.p99, 40, 38",
    "latency.p99, 500, 491",
    "latency.p90, 30, 24",
    "latency.p50, 5, 1",
    "latency.p50, 19, 6"
  })
  void aSmallSampleBoundsAPercentileByAnOrderStatistic(String metric, int requests, int rank) {
    assertThat(Metrics.byName(metric).lowerBound().ifSupported(sample(requests)) / NS_PER_MS)
        .isCloseTo(rank, withinPercentage(0.1));
  }

  @Test
  void fourRequestsDoNotBoundTheMedian() {
    assertThat(Metrics.LATENCY_P50.lowerBound().of(sample(4))).isNaN();
  }

  @Test
  void theSlowestOfThreeHundredRequestsBoundsP99FromAbove() {
    assertThat(Metrics.LATENCY_P99.upperBound().of(sample(299))).isNaN();
    assertThat(Metrics.LATENCY_P99.upperBound().of(sample(300))).isEqualTo(300.0 * NS_PER_MS);
  }

  @Test
  void withEnoughRequestsBothBoundsAreThePercentile() {
    Measured enough = sample(1000);

    assertThat(Metrics.LATENCY_P99.of(enough))
        .isEqualTo(Metrics.LATENCY_P99.lowerBound().of(enough))
        .isEqualTo(Metrics.LATENCY_P99.upperBound().of(enough));
  }

  private static Measured sample(int requests) {
    Histogram histogram = Latency.newHistogram();
    long[] times = LongStream.rangeClosed(1, requests).map(rank -> rank * NS_PER_MS).toArray();
    LongStream.of(times).forEach(histogram::recordValue);
    Latency latency =
        Latency.of(histogram, LongStream.of(times).sum(), times[0], times[requests - 1]);
    return Measured.of(
        ResultParts.iteration(
                latency.sumNs(), List.of(new OutcomeResult(Outcome.OK, latency, latency, null)))
            .build());
  }
}
