package org.etcdbench.core.diagnosis.internal.status;

import static org.etcdbench.core.diagnosis.internal.status.ClusterAssignment.UNASSIGNED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.diagnosis.internal.Conclusions;
import org.etcdbench.core.diagnosis.internal.MetricRules;
import org.etcdbench.core.diagnosis.internal.MetricsDump;
import org.etcdbench.core.diagnosis.internal.Problem;
import org.etcdbench.core.diagnosis.internal.SeparateCluster;
import org.etcdbench.core.diagnosis.internal.status.Observation.Failure;
import org.etcdbench.core.diagnosis.internal.status.Observation.Page;
import org.etcdbench.core.fault.internal.LoggedIds;
import org.etcdbench.core.fault.internal.Severity;
import org.etcdbench.core.internal.Words;

/**
 * Judges the outputs and metrics of each cluster by themselves. Outputs that may or may not be from
 * the only cluster are judged both ways, and the worse reading stands.
 */
public final class ClusterRules {
  private final List<Output> outputs;
  private final List<MetricsDump> dumps;
  private final Optional<Duration> interval;
  private final ClusterAssignment assignment;

  /** Each group of {@link #assignment} by itself; empty if there is only one. */
  private final Map<String, JudgedCluster> separate = new LinkedHashMap<>();

  /** The reading that stands: the groups, or all evidence as one cluster. */
  private final List<JudgedCluster> all = new ArrayList<>();

  /** The names of the clusters by group; empty if all evidence is one. */
  private final Map<String, String> names = new LinkedHashMap<>();

  /**
   * Judges the evidence, and adds the conclusions.
   *
   * @param outputs in the order in which they were read
   * @param interval the time between two dumps of a member, if known
   */
  public ClusterRules(
      List<Output> outputs,
      List<MetricsDump> dumps,
      Optional<Duration> interval,
      Conclusions found) {
    this.outputs = outputs;
    this.dumps = dumps;
    this.interval = interval;
    this.assignment = new ClusterAssignment(outputs);
    if (assignment.groups().size() > 1) {
      assignment.groups().forEach(group -> separate.put(group, judge(assignment.outputsOf(group))));
    }
    if (separate.isEmpty() || (clusters().count() == 1 && isOneCluster())) {
      all.add(JudgedCluster.of(outputs, dumps, interval, found));
    } else {
      all.addAll(separate.values());
      report(found);
    }
  }

  private JudgedCluster judge(List<Output> own) {
    Set<String> ids = pageIds(own);
    List<MetricsDump> ownDumps =
        dumps.stream().filter(dump -> dump.memberId().filter(ids::contains).isPresent()).toList();
    return JudgedCluster.of(own, ownDumps, interval, new Conclusions());
  }

  private static Set<String> pageIds(List<Output> outputs) {
    return outputs.stream()
        .flatMap(one -> one.rows(Page.class))
        .map(Page::id)
        .collect(Collectors.toSet());
  }

  private Stream<String> clusters() {
    return separate.keySet().stream().filter(group -> !group.equals(UNASSIGNED));
  }

  /** Whether counting the unassigned outputs for the only cluster hides no problem. */
  private boolean isOneCluster() {
    List<Observation> rows =
        assignment.unassigned().stream().flatMap(one -> one.rows().stream()).toList();
    // alone, two members that are down would look like a cluster that serves nothing
    if (rows.stream().allMatch(Failure.class::isInstance)
        && rows.stream().map(Identifiers::of).distinct().count() < ClusterLinks.MIN_MEMBERS) {
      return true;
    }
    JudgedCluster one = judge(outputs);
    List<Problem> together = one.serious();
    List<Problem> apart =
        separate.values().stream().flatMap(each -> each.serious().stream()).toList();
    JudgedCluster others = judged(UNASSIGNED);
    boolean dismissesMember =
        !others.serious().isEmpty()
            && !one.rules().memberIds().containsAll(others.rules().memberIds());
    return worst(together).compareTo(worst(apart)) < 0
        || (!dismissesMember
            && apart.stream()
                .allMatch(own -> together.stream().anyMatch(other -> covers(other, own))));
  }

  private static Severity worst(List<Problem> problems) {
    return problems.stream()
        .map(Problem::severity)
        .min(Comparator.naturalOrder())
        .orElse(Severity.NOTE);
  }

  private static boolean covers(Problem problem, Problem other) {
    return problem.fault() == other.fault() && problem.severity().compareTo(other.severity()) <= 0;
  }

  private void report(Conclusions found) {
    clusters().forEach(group -> names.put(group, nameOf(group)));
    separate.forEach(
        (group, one) -> found.include(Optional.ofNullable(names.get(group)), one.found()));
    found.weakestQuorum(clusters().map(group -> judged(group).found().quorum()).toList());
    Set<String> named = pageIds(outputs);
    MetricRules.check(
        dumps.stream().filter(dump -> dump.memberId().filter(named::contains).isEmpty()).toList(),
        interval,
        dump -> false,
        found);
    if (names.size() > 1) {
      found.missing(
          "whether the logs and metrics cover each cluster", "Diagnose each cluster by itself.");
    }
    List<String> others =
        separate.containsKey(UNASSIGNED) ? judged(UNASSIGNED).rules().memberNames() : List.of();
    if (!others.isEmpty()) {
      found.missing(
          "the cluster of " + Words.list(others) + ", which no member list or status table has",
          "Add its member list. If it has left, pass only the output since then.");
    }
  }

  private JudgedCluster judged(String group) {
    return Objects.requireNonNull(separate.get(group));
  }

  /** The members of two clusters may have the same names, but not the same IDs. */
  private String nameOf(String group) {
    Set<String> taken = new HashSet<>();
    clusters()
        .filter(other -> !other.equals(group))
        .forEach(other -> taken.addAll(judged(other).rules().memberNames()));
    StatusRules rules = judged(group).rules();
    return Stream.concat(
            rules.memberNames().stream(), rules.memberIds().stream().map(id -> "member " + id))
        .filter(name -> !taken.contains(name))
        .findFirst()
        .orElse(group);
  }

  /** Whether any member's status is known. */
  public boolean hasStatus() {
    return all.stream().anyMatch(one -> one.rules().hasStatus());
  }

  /** The names of the clusters that have these identifiers; empty unless there are several. */
  public List<String> namesOf(Set<String> identifiers) {
    return assignment.groupsOf(identifiers).stream()
        .flatMap(group -> Stream.ofNullable(names.get(group)))
        .sorted()
        .toList();
  }

  /** The clusters; empty if all evidence was judged as one. */
  public List<SeparateCluster> separateClusters(List<LoggedIds> logs) {
    return names.entrySet().stream()
        .map(
            one ->
                new SeparateCluster(
                    one.getValue(),
                    judged(one.getKey()).rules().memberNames(),
                    logs.stream()
                        .filter(log -> assignment.groupsOf(log).equals(Set.of(one.getKey())))
                        .map(LoggedIds::name)
                        .toList(),
                    judged(one.getKey()).found().quorum().orElse(null)))
        .toList();
  }

  /**
   * The clusters whose state can end the faults of these logs. There are none if a log is from a
   * member or a client that no cluster has.
   */
  public List<JudgedCluster> ofLogs(List<LoggedIds> logs, Conclusions found) {
    List<String> foreign = assignment.foreignLogs(logs);
    if (!foreign.isEmpty()) {
      found.missing(
          "the cluster of " + Words.list(foreign) + ", whose IDs or addresses no other output has",
          "Add the member list and the status of that cluster.");
      return List.of();
    }
    Set<String> groups = new LinkedHashSet<>();
    logs.forEach(log -> groups.addAll(assignment.groupsOf(log)));
    if (names.isEmpty() && (separate.isEmpty() || !groups.contains(UNASSIGNED))) {
      return all;
    }
    // a log without IDs may be from any cluster
    return logs.isEmpty() || logs.stream().anyMatch(log -> assignment.groupsOf(log).isEmpty())
        ? List.copyOf(separate.values())
        : groups.stream().map(this::judged).toList();
  }
}
