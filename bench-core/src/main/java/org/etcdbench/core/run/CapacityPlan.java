package org.etcdbench.core.run;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.capacity.Criterion;
import org.etcdbench.core.capacity.Effort;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.jspecify.annotations.Nullable;

/**
 * A search for the capacity of each test of a plan.
 *
 * @param plan its scenarios are the tests, with open loads whose rate is the highest allowed
 * @param targets to be held, at least one for each test
 * @param effort how exact the answer is to be
 * @param atLeastPerSec the one rate to try; null to search the highest, see {@link #asked}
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

  /** The targets that a test has. */
  List<Slo> targets(Scenario test) {
    return targets.stream()
        .filter(slo -> slo.only().stream().allMatch(test.operations()::contains))
        .toList();
  }

  /** What these ask of single requests. */
  static List<Criterion> criteria(List<Slo> targets) {
    return targets.stream().map(Criterion::of).toList();
  }
}
