package org.etcdbench.core.run.guard;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.observe.SizeLimit;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.checks.LearnerChecks;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/**
 * The checks that protect a cluster from a load. All of them apply unless the caller names an
 * exemption. A managed cluster has no other clients and no data worth protecting, so only alarms
 * and lost members stop a load there.
 *
 * @param before the cluster before the load, with its quotas and learners
 * @param ignored kinds of trouble that do not stop the load
 */
public record RunGuards(
    Cluster cluster,
    ClusterSnapshot before,
    StopRules rules,
    Time time,
    Set<Trouble.Kind> ignored) {

  /** All guards, for a cluster of which the caller has just taken a snapshot. */
  public static RunGuards all(Cluster cluster, ClusterSnapshot before, StopRules rules, Time time) {
    return new RunGuards(
        cluster, before, cluster.managed() ? StopRules.NEVER : rules, time, Set.of());
  }

  /** All guards. Takes a snapshot of an existing cluster. */
  public static RunGuards all(Cluster cluster, StopRules rules, Time time)
      throws InterruptedException {
    return all(
        cluster, cluster.managed() ? ClusterSnapshot.NONE : cluster.snapshot(false), rules, time);
  }

  /**
   * The exemption for {@code disturb}, which measures elections and outages. On an existing cluster
   * its caller pauses the load while other clients are slow, instead of stopping it.
   */
  public RunGuards expectingOutages() {
    return new RunGuards(cluster, before, StopRules.NEVER, time, Set.of(Trouble.Kind.MEMBER_LOST));
  }

  /** The names of the learners, which serve neither writes nor linearizable reads. */
  public Set<String> learners() {
    return LearnerChecks.names(before);
  }

  /** The members to probe. A learner's quick refusals would hide slow reads. */
  public List<Endpoint> voters(List<Endpoint> members) {
    Set<String> learners = learners();
    List<Endpoint> voters =
        members.stream().filter(one -> !learners.contains(one.member())).toList();
    return voters.isEmpty() ? cluster.endpoints() : voters;
  }

  /** How far a load may fill the databases, by member name. */
  Map<String, SizeLimit> sizeLimits() {
    return Headroom.limits(cluster, before);
  }

  /** Refuses a scenario whose prefill and first writes could fill a database. */
  public void requireRoom(Scenario scenario) throws ClusterException {
    OptionalLong free = Headroom.freeBytes(before, sizeLimits());
    // the allowance for an unknown quota is below the reserve for custom code, which may only read
    boolean exempt = scenario.custom() && !cluster.limitsWithoutQuota().isEmpty();
    try {
      if (free.isPresent() && !exempt) {
        WriteRoom.require(scenario, free.getAsLong(), Headroom.prefillBytes(before, sizeLimits()));
      }
    } catch (ClusterException e) {
      throw new ClusterException(e.getMessage() + quotaAdvice(), e);
    }
  }

  /** What to append to a message about database size; empty if every quota is known. */
  String quotaAdvice() {
    boolean unknown = before.answered().stream().anyMatch(member -> member.quota().isEmpty());
    return unknown && !cluster.managed()
        ? "; the quota is unknown, so growth is limited: " + QuotaLimits.HOW_TO_STATE
        : "";
  }

  /** Starts to watch the cluster. */
  public GuardMonitor start() {
    return new GuardMonitor(this);
  }

  /** Why no further run may follow this one, as the end of a sentence; empty if one may. */
  public static Optional<String> harmToOtherClients(RunResult run, StopRules rules) {
    if (run.keyPrefix().isEmpty()) {
      return Optional.empty();
    }
    return run.findings().stream()
        .filter(
            finding ->
                finding.code() == Finding.Code.PROBE_LATENCY
                    || (finding.code() == Finding.Code.LEADER_CHANGED && rules.leaderChange()))
        .findFirst()
        .map(finding -> ", to protect the cluster's other clients: " + finding.message());
  }
}
