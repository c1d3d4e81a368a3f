package org.etcdbench.core.verdict.cause;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.RunResult;

/** Identifies a run's learners, which receive entries but are not part of the quorum. */
final class Learners {
  private final RunResult run;
  private final List<MemberMetrics> members;

  Learners(RunResult run, List<MemberMetrics> members) {
    this.run = run;
    this.members = members;
  }

  /** Returns the leader's round trips to voters; empty if the voters cannot be identified. */
  Optional<List<MetricReading.Histogram>> voters(MemberMetrics leader) {
    Set<String> learners = new HashSet<>(run.before().learnerIds());
    learners.addAll(run.after().learnerIds());
    for (MemberMetrics member : members) {
      if (QuorumRun.isLearner(member)) {
        Optional<String> id = id(member.member());
        if (id.isEmpty()) {
          return Optional.empty();
        }
        learners.add(id.get());
      }
    }
    return Optional.of(
        leader.metrics().entrySet().stream()
            .filter(metric -> EtcdMetric.PEER_ROUND_TRIP.hasKey(metric.getKey()))
            .filter(metric -> learners.stream().noneMatch(id -> isTo(metric.getKey(), id)))
            .map(Map.Entry::getValue)
            .filter(MetricReading.Histogram.class::isInstance)
            .map(MetricReading.Histogram.class::cast)
            .toList());
  }

  private Optional<String> id(String name) {
    return Stream.of(run.before(), run.after())
        .flatMap(snapshot -> snapshot.answered().stream())
        .filter(status -> status.name().equals(name))
        .map(MemberStatus::id)
        .findFirst();
  }

  private static boolean isTo(String key, String id) {
    return key.equals(EtcdMetric.PEER_ROUND_TRIP + "{To=" + id + "}");
  }
}
