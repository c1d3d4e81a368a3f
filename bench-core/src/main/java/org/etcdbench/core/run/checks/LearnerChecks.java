package org.etcdbench.core.run.checks;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Target;

/**
 * Checks for learners, which refuse writes and linearizable reads, and so receive load only if they
 * are targeted by name.
 */
public final class LearnerChecks {
  private LearnerChecks() {}

  /** Returns the names of the learners that have an endpoint. */
  public static Set<String> names(ClusterSnapshot cluster) {
    return cluster.answered().stream()
        .filter(MemberStatus::learner)
        .map(MemberStatus::name)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Reports the learners that were excluded from a target. */
  public static Optional<Finding> leftOut(Target target, Set<String> learners) {
    boolean many = target.equals(Target.ALL) || target.equals(Target.FOLLOWERS);
    return learners.isEmpty() || !many
        ? Optional.empty()
        : Optional.of(
            new Finding(
                Code.LEARNER_LEFT_OUT,
                "no load was sent to "
                    + learners.stream().sorted().collect(Collectors.joining(", "))
                    + ": learners do not serve writes or linearizable reads; to send serializable reads to a learner, set it as the target"));
  }

  /** Refuses a scenario that names a learner as its target and sends more than it can serve. */
  public static void requireServed(Scenario scenario, Set<String> learners)
      throws ClusterException {
    boolean served =
        scenario.watchers() == 0
            && scenario.kinds().stream()
                .allMatch(
                    kind -> kind.readConsistency().equals(Optional.of(Consistency.SERIALIZABLE)));
    if (!served && learners.contains(scenario.target().label())) {
      throw new ClusterException(
          "target "
              + scenario.target().label()
              + " is a learner, which serves only serializable reads; choose a voting member");
    }
  }
}
