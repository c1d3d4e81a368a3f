package org.etcdbench.diagnose.rules;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.etcdbench.diagnose.log.result.LogAnalysis;
import org.jspecify.annotations.Nullable;

/**
 * Everything that was concluded from the evidence, except the ranking of the logs' causes.
 *
 * @param inputs describes each piece of evidence
 * @param skipped the files without evidence
 * @param hasUnreadFigures whether a file has pasted figures that were not judged
 * @param clusters empty if all evidence was judged as one cluster
 * @param quorum that of the weakest cluster; null if the evidence does not show the voters
 * @param unread null unless a member list has members that were not asked for their status
 * @param quotaBytes the lowest quota that a status or the metrics state for the members of the
 *     logs; null if they state none
 * @param logs null without logs
 * @param warnings the unusual warnings and errors of all inputs, the most significant first
 * @param recovered whether every member was in order after the last log line
 * @param unlinkedLogs the members whose logs no other evidence is known to share a cluster with, so
 *     that neither the quota nor a recovery counts for them
 * @param history null without Prometheus
 * @param snapshots the database files
 */
public record ClusterDiagnosis(
    List<String> inputs,
    List<Skipped> skipped,
    boolean hasUnreadFigures,
    List<Problem> problems,
    List<String> facts,
    List<Conclusions.Gap> gaps,
    List<SeparateCluster> clusters,
    @Nullable Quorum quorum,
    @Nullable UnreadMembers unread,
    MemberSpeeds speeds,
    @Nullable Long quotaBytes,
    @Nullable LogAnalysis logs,
    List<LogAnalysis.Warning> warnings,
    boolean recovered,
    Set<String> unlinkedLogs,
    @Nullable History history,
    List<Snapshot> snapshots) {
  /**
   * A file that has no evidence.
   *
   * @param reason a phrase such as {@code empty}
   */
  public record Skipped(String file, String reason) {}

  /** Whether the other evidence is known to be about every member whose log shows a problem. */
  boolean covers(Problem logged) {
    return Collections.disjoint(unlinkedLogs, logged.members());
  }

  /** The clusters of the members whose logs show a problem. */
  List<String> clustersOf(Problem logged) {
    return clusters.stream()
        .filter(cluster -> !Collections.disjoint(cluster.logs(), logged.members()))
        .map(SeparateCluster::name)
        .toList();
  }
}
