package org.etcdbench.cluster.existing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.operate.DefragGuard;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;

/** Objects to a defragmentation unless every voter without an endpoint is known to be up. */
public record OtherVoters(Snapshots snapshots, MemberFacts facts, Set<Allowance> allowed, Time time)
    implements DefragGuard {

  @Override
  public Optional<String> objection() throws InterruptedException {
    ClusterSnapshot cluster = snapshots.take(false);
    if (!cluster.members().stream().allMatch(MemberStatus::answered)) {
      // the defragmentation checks its own endpoints
      return Optional.empty();
    }
    if (cluster.listed().isEmpty()) {
      boolean accepted =
          allowed.contains(Allowance.UNREACHABLE)
              || cluster.answered().stream().allMatch(MemberStatus::learner);
      return accepted
          ? Optional.empty()
          : Optional.of(
              "the member list is unavailable, so the state of the voters is unknown; try again, or use "
                  + Allowance.UNREACHABLE.option());
    }
    List<String> missing =
        Fitness.of(cluster, facts, allowed, time)
            .missingAmong(
                cluster.listed().orElseThrow().stream()
                    .filter(one -> !one.learner() && !one.proxy())
                    .toList());
    return missing.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", missing));
  }
}
