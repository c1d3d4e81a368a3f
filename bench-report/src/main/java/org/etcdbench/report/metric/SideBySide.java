package org.etcdbench.report.metric;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;

/**
 * The metrics and tolerances that suit builds which were loaded at the same time. The tolerances
 * are derived in {@code docs/reference/method.md}.
 */
public record SideBySide(MemberCpus cpus) {
  /** Builds that compete for a CPU have no throughput of their own. */
  public static final List<Metric> DEFAULT_METRICS =
      List.of(Metrics.LATENCY_P50, Metrics.CPU, Metrics.MEMORY_RESIDENT);

  /** Below 5%, because the estimate of a loss of 5% is smaller than that half of the time. */
  private static final double SAME_CPU_TOLERANCE = 0.04;

  /** For members that do not share a CPU, and for lists, whose cost differs between processes. */
  private static final double WIDE_CPU_TOLERANCE = 0.10;

  /** Short runs in turn show large changes only, such as an additional sync. */
  private static final double IN_TURN_TOLERANCE = 0.30;

  /** Empty for a result that was measured alone, or wholly in turn with another. */
  public static Optional<SideBySide> of(Environment environment) {
    return environment.sharesOfMembers().filter(MemberCpus::sideBySide).map(SideBySide::new);
  }

  /** Whether this test loaded the builds at the same time. In the others, they took turns. */
  public boolean together(Scenario test) {
    return cpus.sideBySide(test);
  }

  /** Selects among these metrics. Tests that ran together prefer costs, and the others the rest. */
  public List<Metric> metrics(Scenario test, List<Metric> asked) {
    boolean together = together(test);
    if (together && test.partOfAnother()) {
      return List.of();
    }
    List<Metric> suitable =
        asked.stream().filter(metric -> metric.cost().isPresent() == together).toList();
    return suitable.isEmpty() ? asked : suitable;
  }

  /** The default tolerance of a test's metrics other than memory, as a fraction. */
  public double tolerance(Scenario test) {
    if (!together(test)) {
      return IN_TURN_TOLERANCE;
    }
    boolean precise = cpus.appliesTo(test) && test.operation() != Operation.LIST;
    return precise ? SAME_CPU_TOLERANCE : WIDE_CPU_TOLERANCE;
  }
}
