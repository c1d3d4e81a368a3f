package org.etcdbench.core.run.benchmark;

import java.time.Instant;
import java.util.Map;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;

/** Builds member metrics that span one second. */
public final class MembersRead {
  private MembersRead() {}

  public static MemberMetrics member(
      String name, boolean restarted, Map<String, MetricReading> metrics) {
    return new MemberMetrics(
        name,
        "http://127.0.0.1:1/metrics",
        Instant.EPOCH,
        Instant.EPOCH.plusSeconds(1),
        2,
        0,
        null,
        restarted,
        metrics);
  }

  public static MetricReading grew(double increase) {
    return new MetricReading.Counter(increase);
  }
}
