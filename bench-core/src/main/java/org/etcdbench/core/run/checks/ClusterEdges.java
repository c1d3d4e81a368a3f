package org.etcdbench.core.run.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.cluster.CaughtUp;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Takes and checks cluster snapshots before and after a run. */
public final class ClusterEdges {
  private final Cluster cluster;
  private final Time time;
  private final @Nullable ClusterSnapshot left;
  private final boolean clusterIsReused;
  private ClusterSnapshot before = ClusterSnapshot.NONE;

  /**
   * Creates the checks for a run that may share its cluster.
   *
   * @param left a snapshot that is still current; null to take a new one
   * @param clusterIsReused whether another run follows, which defers the costly data comparison to
   *     the last run
   */
  public ClusterEdges(
      Cluster cluster, Time time, @Nullable ClusterSnapshot left, boolean clusterIsReused) {
    this.cluster = cluster;
    this.time = time;
    this.left = left;
    this.clusterIsReused = clusterIsReused;
  }

  /** Returns the snapshot before the load, and adds any findings to the list. */
  public ClusterSnapshot before(List<Finding> findings) throws InterruptedException {
    before = left == null ? cluster.snapshot(true) : left;
    if (!cluster.managed()) {
      quotaUnknown().ifPresent(findings::add);
      missingClusterInfo().ifPresent(findings::add);
    }
    return before;
  }

  private Optional<Finding> quotaUnknown() {
    String unknown =
        before.members().stream()
            .filter(member -> member.quota().isEmpty())
            .map(MemberStatus::name)
            .collect(Collectors.joining(", "));
    return unknown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Finding(
                Code.QUOTA_UNKNOWN,
                "the quota of "
                    + unknown
                    + " is unknown, so database growth was limited; "
                    + QuotaLimits.HOW_TO_STATE));
  }

  private Optional<Finding> missingClusterInfo() {
    List<String> missing = new ArrayList<>();
    if (before.listed().isEmpty()) {
      missing.add("the member list");
    }
    if (before.alarms() == null) {
      missing.add("the alarms");
    }
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Finding(
                Code.NOT_TOLD,
                "could not retrieve "
                    + String.join(" and ", missing)
                    + ", so changes were not monitored; the etcd user may lack permission"));
  }

  /**
   * Returns a snapshot after members have had time to catch up. Member failures are added to the
   * findings instead of being thrown.
   */
  public ClusterSnapshot after(List<IterationResult> iterations, List<Finding> findings) {
    boolean hurry = has(findings, Code.INTERRUPTED);
    try {
      List<String> behind = hurry ? List.of() : CaughtUp.await(cluster.control(), time);
      ClusterSnapshot after = cluster.snapshot(!hurry && !clusterIsReused);
      List<Finding> all = with(findings, after, behind);
      if (clusterIsReused && !hurry && !Reusable.after(after, all, iterations)) {
        // no other run will follow on this cluster
        after = cluster.snapshot(true);
        all = with(findings, after, behind);
      }
      findings.addAll(all.subList(findings.size(), all.size()));
      return after;
    } catch (InterruptedException e) {
      findings.add(
          new Finding(Code.INTERRUPTED, "the run was interrupted during the final cluster check"));
      return ClusterSnapshot.NONE;
    }
  }

  /** The findings with what this snapshot adds to them. */
  private List<Finding> with(List<Finding> findings, ClusterSnapshot after, List<String> behind) {
    List<Finding> all = new ArrayList<>(findings);
    if (!has(findings, Code.MEMBER_LOST)) {
      all.addAll(new ClusterFindings(cluster).lost(after.members()));
    }
    behind.forEach(lag -> all.add(new Finding(Code.MEMBER_LAGS, lag)));
    ConsistencyFindings.of(before, after).stream()
        .filter(finding -> finding.code() != Code.NO_SPACE || !has(findings, Code.NO_SPACE))
        .forEach(all::add);
    return all;
  }

  private static boolean has(List<Finding> findings, Code code) {
    return findings.stream().anyMatch(finding -> finding.code() == code);
  }
}
