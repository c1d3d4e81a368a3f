package org.etcdbench.core.run.checks;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.ServerCount;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/** Compares the generator's request count with the members' counters. */
public final class ServerCounts {
  private ServerCounts() {}

  /**
   * Returns both counts, or null if either is unknown.
   *
   * @param sent the requests sent between the first and last scrape
   * @param members metrics that cover the whole load
   */
  public static @Nullable ServerCount of(
      Scenario scenario, long sent, List<MemberMetrics> members) {

    boolean countable =
        scenario.driver() != DriverKind.LOOPBACK
            && scenario.apiServers().isEmpty()
            && scenario.operation().singleCall()
            && scenario.kinds().stream().allMatch(kind -> kind.operation().singleCall());
    if (!countable
        || members.stream().noneMatch(ServerCounts::counts)
        || members.stream().anyMatch(MemberMetrics::restarted)) {
      return null;
    }
    Set<String> methods = scenario.methods();
    double server =
        members.stream()
            .flatMap(member -> member.metrics().entrySet().stream())
            .filter(metric -> methods.stream().anyMatch(method -> isOf(method, metric)))
            .mapToDouble(metric -> ((MetricReading.Counter) metric.getValue()).increase())
            .sum();
    return new ServerCount(
        EtcdMetric.GRPC_HANDLED.key(
            Map.of("grpc_method", String.join("|", new TreeSet<>(methods)))),
        sent,
        Math.round(server));
  }

  /** Whether the member has any request counter; unused methods have none. */
  private static boolean counts(MemberMetrics member) {
    return member.metrics().keySet().stream().anyMatch(EtcdMetric.GRPC_HANDLED::hasKey);
  }

  private static boolean isOf(String method, Map.Entry<String, MetricReading> metric) {
    return EtcdMetric.GRPC_HANDLED.hasKey(metric.getKey())
        && metric.getKey().endsWith(",grpc_method=" + method + "}")
        && metric.getValue() instanceof MetricReading.Counter;
  }
}
