package org.etcdbench.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.derived.RequestKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.summary.FaultTolerance;
import org.etcdbench.report.util.Groups;

/** Warns of loads whose connections can all fail while a quorum keeps serving. */
final class FewConnections {
  private FewConnections() {}

  /**
   * The warning; empty if every quorum includes a member with each kind of request.
   *
   * @param endpoints how many members the load can connect to
   */
  static Optional<String> warning(Plan plan, int endpoints) {
    int members = plan.sizes().get(0);
    int tolerated = FaultTolerance.tolerated(members);
    List<String> kinds = new ArrayList<>();
    Groups.by(plan.scenarios(), RequestKind::of)
        .forEach(
            (kind, tests) -> {
              if (Math.min(endpoints, connected(tests)) <= tolerated) {
                kinds.add(kind.noun());
              }
            });
    if (kinds.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "Only a minority of the "
            + members
            + " members gets the "
            + Words.list(kinds)
            + ", so unavailability is not measured if that minority fails; "
            + (endpoints < members ? "list every member in --endpoints, and " : "")
            + "use -p target=all -p conns="
            + members);
  }

  /** The fewest members that these tests reach together. Each role starts at its first member. */
  private static int connected(List<Scenario> tests) {
    int named =
        (int)
            tests.stream()
                .map(Scenario::target)
                .filter(Target.Named.class::isInstance)
                .distinct()
                .count();
    return tests.stream()
        .filter(test -> test.target() instanceof Target.Role)
        .mapToInt(test -> test.load().conns())
        .reduce(named, Math::max);
  }
}
