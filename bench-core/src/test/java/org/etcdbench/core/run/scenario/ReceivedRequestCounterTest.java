package org.etcdbench.core.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.run.load.ReceivedRequests;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.core.util.Units;
import org.junit.jupiter.api.Test;

/** Each test makes 100 calls, from second 1 to second 3. */
class ReceivedRequestCounterTest {
  private final ManualTime time = new ManualTime();
  private final long startNs = time.nanoTime();

  private double seconds() {
    return (time.nanoTime() - startNs) / Units.NS_PER_S;
  }

  private MemberMetrics member(double ranges, double statuses) {
    return new MemberMetrics(
        "m1",
        "url",
        Instant.EPOCH,
        Instant.EPOCH,
        1,
        0,
        null,
        false,
        Map.of(
            EtcdMetric.GRPC_RECEIVED.key(Map.of("grpc_method", "Range")),
            new MetricReading.Counter(ranges),
            EtcdMetric.GRPC_RECEIVED.key(Map.of("grpc_method", "Status")),
            new MetricReading.Counter(statuses)));
  }

  /** Both arguments give a total for each second. */
  private ReceivedRequests count(DoubleUnaryOperator ranges, DoubleUnaryOperator probes)
      throws InterruptedException {
    ReceivedRequestCounter counter =
        new ReceivedRequestCounter(
            () -> Optional.of(List.of(member(ranges.applyAsDouble(seconds()), 100 * seconds()))),
            () -> (int) probes.applyAsDouble(seconds()),
            false,
            time);
    counter.sampleOthers();
    time.sleepUntil(startNs + Duration.ofSeconds(1).toNanos());
    counter.begin(20);
    time.advance(Duration.ofSeconds(2));
    return counter.await(120).orElseThrow();
  }

  @Test
  void waitsForRequestsThatArriveAfterTheLoad() throws InterruptedException {
    assertThat(count(seconds -> Math.max(0, 10 * (seconds - 3.5)), seconds -> 0).forHalfOfCalls())
        .isTrue();
  }

  @Test
  void stopsWaitingForRequestsThatKeepArriving() throws InterruptedException {
    assertThat(count(seconds -> Math.max(0, 4 * (seconds - 3)), seconds -> 0))
        .isEqualTo(new ReceivedRequests(100, 40, 0));
  }

  @Test
  void countsNeitherProbesNorStatusRequests() throws InterruptedException {
    DoubleUnaryOperator probes = seconds -> 100 * seconds;

    assertThat(count(probes, probes)).isEqualTo(new ReceivedRequests(100, 0, 0));
  }

  @Test
  void doesNotBlameTheCodeForAnotherClientsRequests() throws InterruptedException {
    ReceivedRequests received = count(seconds -> 1000 * seconds, seconds -> 0);

    assertThat(received.requests()).isPositive();
    assertThat(received.ofCode()).isZero();
  }

  @Test
  void knowsNothingWithoutMetrics() throws InterruptedException {
    ReceivedRequestCounter counter =
        new ReceivedRequestCounter(Optional::empty, () -> 0, false, time);
    counter.sampleOthers();
    counter.begin(0);

    assertThat(counter.await(100)).isEmpty();
    assertThat(seconds()).isZero();
  }
}
