package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.digits.Amounts;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metrics;

/**
 * Estimates what a size would change if each member had a machine of its own, from a result whose
 * members shared one. A leader with its own CPUs serves as many requests as its CPU time for each
 * of them allows, so the ratio of throughputs is that of these times, however fast the machine is.
 *
 * <p>Only loads that kept all CPUs busy tell that time: with fewer clients a part of it is not on
 * the way of a request. Held to members with equal shares, such ratios were off by up to 15%; rates
 * reckoned this way by up to 90%, so none is given.
 */
final class OwnMachines {
  /** Fewer clients do not keep a leader busy. */
  private static final int LEAST_CLIENTS = 32;

  private OwnMachines() {}

  /** What the last size changes against the first, as a sentence; empty where nothing tells. */
  static Optional<String> estimate(Comparison comparison) {
    Map<String, List<Double>> ratios = new LinkedHashMap<>();
    for (Comparison.Group group : comparison.groups()) {
      ScenarioResult first = group.rows().get(0).result();
      ScenarioResult last = group.rows().get(group.rows().size() - 1).result();
      OptionalDouble before = cpuPerRequest(first);
      OptionalDouble after = cpuPerRequest(last);
      if (group.rows().size() > 1 && before.isPresent() && after.isPresent()) {
        String what = first.scenario().operation().noun();
        ratios
            .computeIfAbsent(what, any -> new ArrayList<>())
            .add(before.getAsDouble() / after.getAsDouble());
      }
    }
    if (ratios.isEmpty()) {
      return Optional.empty();
    }
    List<String> parts = new ArrayList<>();
    ratios.forEach((what, of) -> parts.add(what + " " + extent(of)));
    return Optional.of(
        "Estimated change on separate machines, based on the leader's CPU time per request: "
            + String.join(", ", parts)
            + " (\u00b115%).");
  }

  private static String extent(List<Double> ratios) {
    String least = Amounts.change(ratios.stream().mapToDouble(r -> r).min().orElseThrow());
    String most = Amounts.change(ratios.stream().mapToDouble(r -> r).max().orElseThrow());
    return least.equals(most) ? least : least + " to " + most;
  }

  /** In percent of a CPU for each request a second; empty where other things held it back. */
  private static OptionalDouble cpuPerRequest(ScenarioResult row) {
    boolean busy =
        row.scenario().load() instanceof ClosedLoad closed && closed.clients() >= LEAST_CLIENTS;
    Optional<Cause> cause =
        row.foundCause().filter(found -> found.kind() == Cause.Kind.CPU && busy);
    OptionalDouble cpuPct =
        cause
            .map(found -> found.indicator(Indicator.LEADER_CPU_PCT))
            .orElse(OptionalDouble.empty());
    double perSec = Metrics.QPS.of(Measured.of(row));
    return cpuPct.isPresent() && cpuPct.getAsDouble() > 0 && perSec > 0
        ? OptionalDouble.of(cpuPct.getAsDouble() / perSec)
        : OptionalDouble.empty();
  }
}
