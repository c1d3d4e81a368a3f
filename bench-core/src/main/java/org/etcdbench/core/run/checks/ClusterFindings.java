package org.etcdbench.core.run.checks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.Leadership;
import org.etcdbench.core.observe.ClusterWatch;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MemberStatus;

/** Reports leader changes and member failures during a run as findings. */
public final class ClusterFindings {
  private final Cluster cluster;

  public ClusterFindings(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Converts a problem detected by the cluster watch to a finding. */
  public static Finding of(Trouble trouble) {
    return new Finding(
        switch (trouble.kind()) {
          case MEMBER_LOST -> Code.MEMBER_LOST;
          case NO_SPACE -> Code.NO_SPACE;
          case ALARM -> Code.ALARM;
          case QUOTA_NEAR -> Code.QUOTA_NEAR;
          case LEADER_CHANGED -> Code.LEADER_CHANGED;
          case PROBE_LATENCY -> Code.PROBE_LATENCY;
          case OUT_OF_MEMORY -> Code.RUN_FAILED;
        },
        trouble.sentence());
  }

  /** Reports members that were temporarily unresponsive, excluding a lost member. */
  public List<Finding> silences(ClusterWatch watch, List<IterationResult> iterations) {
    boolean lost = watch.trouble().filter(t -> t.kind() == Trouble.Kind.MEMBER_LOST).isPresent();
    return watch.silences().stream()
        .filter(silence -> silence.over() || !lost)
        .map(silence -> SilenceFindings.of(silence, iterations))
        .toList();
  }

  /** Reports members that were lost after the watch's last poll. */
  List<Finding> lost(List<MemberStatus> after) {
    Map<String, String> lost = new TreeMap<>(cluster.gone());
    after.stream()
        .filter(status -> !status.answered())
        .forEach(status -> lost.putIfAbsent(status.name(), String.join("; ", status.errors())));
    return lost.entrySet().stream()
        .map(
            gone ->
                new Finding(
                    Code.MEMBER_LOST,
                    "member "
                        + gone.getKey()
                        + " was lost at the end of the run: "
                        + gone.getValue()))
        .toList();
  }

  /**
   * Reports a change of leader or term during an iteration.
   *
   * @param changesBefore the number of leader changes seen before the iteration
   */
  public Optional<Finding> leaderChange(
      int iteration, Leadership before, ClusterWatch watch, int changesBefore) {
    String now;
    try {
      Leadership after = cluster.control().leadership();
      if (after.equals(before)) {
        return Optional.empty();
      }
      now = after.toString();
    } catch (ClusterException e) {
      if (Thread.currentThread().isInterrupted()) {
        return Optional.empty();
      }
      now = "no known leader (" + e.getMessage() + ")";
    }
    String seen =
        watch.leaderChanges().stream().skip(changesBefore).collect(Collectors.joining("; "));
    return Optional.of(
        new Finding(
            Code.LEADER_CHANGED,
            "during iteration "
                + iteration
                + " the leader changed from "
                + before
                + " to "
                + now
                + (seen.isEmpty() ? "" : "; " + seen)));
  }
}
