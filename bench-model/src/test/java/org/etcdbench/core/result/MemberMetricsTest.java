package org.etcdbench.core.result;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class MemberMetricsTest {
  private static MemberMetrics member(Map<String, MetricReading> metrics) {
    return new MemberMetrics("m1", "http://127.0.0.1:1", null, null, 0, 0, null, false, metrics);
  }

  private static MetricReading constant(double value) {
    return new MetricReading.Gauge(value, value, value, value, value);
  }

  @Test
  void throttledPeriodsDoNotCountAsContention() {
    MemberMetrics held =
        member(
            Map.of(
                MemberMetrics.CPU_WAITED, constant(40),
                MemberMetrics.CPU_THROTTLED, constant(100)));
    assertEquals(OptionalDouble.of(0), held.waitedForOthersPct());
  }

  @Test
  void waitingInUnthrottledPeriodsCountsAsContention() {
    MemberMetrics held =
        member(
            Map.of(
                MemberMetrics.CPU_WAITED, constant(40),
                MemberMetrics.CPU_THROTTLED, constant(75)));
    assertEquals(OptionalDouble.of(10), held.waitedForOthersPct());
    assertEquals(
        OptionalDouble.of(40),
        member(Map.of(MemberMetrics.CPU_WAITED, constant(40))).waitedForOthersPct());
  }

  @Test
  void contentionIsUnknownWithoutTheMetric() {
    assertEquals(OptionalDouble.empty(), member(Map.of()).waitedForOthersPct());
  }
}
