package org.etcdbench.core.capacity;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.jspecify.annotations.Nullable;

/**
 * A capacity search for each test of a plan.
 *
 * @param plan the tests, as open loads at the maximum allowed rate
 * @param targets at least one for each test
 * @param atLeastPerSec a single rate to check; null to search for the highest
 */
public record CapacityPlan(
    Plan plan, List<Slo> targets, Effort effort, @Nullable Double atLeastPerSec) {
  public CapacityPlan {
    Objects.requireNonNull(plan, "plan is null");
    Objects.requireNonNull(effort, "effort is null");
    targets = List.copyOf(targets);
  }

  /** The one rate to try, in requests per second; empty to search the highest. */
  public Optional<Double> asked() {
    return Optional.ofNullable(atLeastPerSec);
  }

  List<Slo> targets(Scenario test) {
    return targets.stream().filter(slo -> slo.concerns(test)).toList();
  }

  static List<Criterion> criteria(List<Slo> targets) {
    return targets.stream().map(Criterion::of).toList();
  }
}
