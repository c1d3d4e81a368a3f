package org.etcdbench.diagnose.status;

import com.google.common.collect.Sets;
import java.time.Duration;
import java.util.Collections;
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
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.LoggedIds;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.MetricRules;
import org.etcdbench.diagnose.rules.MetricsDump;
import org.etcdbench.diagnose.rules.SeparateCluster;
import org.etcdbench.diagnose.status.Observation.Page;

/** Judges the outputs and metrics of each cluster by themselves. */
public final class ClusterRules {
  private final List<Output> outputs;
  private final List<MetricsDump> dumps;
  private final List<LoggedIds> logs;
  private final Optional<Duration> interval;
  private final ClusterAssignment assignment;
  private final LogOrigins origins;
  private final ClusterReadings readings;

  /** The conclusions from each set of groups that is judged together. */
  private final Map<Set<String>, JudgedCluster> parts = new LinkedHashMap<>();

  /** The names of the parts that are clusters; empty if all evidence is one. */
  private final Map<Set<String>, String> names = new LinkedHashMap<>();

  /**
   * Judges the evidence, and adds the conclusions.
   *
   * @param outputs in the order in which they were read
   * @param interval the time between two dumps of a member, if known
   */
  public ClusterRules(
      List<Output> outputs,
      List<MetricsDump> dumps,
      List<LoggedIds> logs,
      Optional<Duration> interval,
      Conclusions found) {
    this.outputs = outputs;
    this.dumps = dumps;
    this.logs = logs;
    this.interval = interval;
    this.assignment = new ClusterAssignment(outputs);
    this.origins = new LogOrigins(logs, outputs, assignment);
    this.readings = new ClusterReadings(assignment, this::judge);
    List<Set<String>> separate = readings.parts();
    if (separate.size() < 2) {
      parts.put(Set.copyOf(assignment.groups()), JudgedCluster.of(outputs, dumps, interval, found));
    } else {
      separate.forEach(part -> parts.put(part, readings.judged(part)));
      report(found);
    }
  }

  private JudgedCluster judge(List<Output> own) {
    Set<String> pages = pages(own);
    List<MetricsDump> ownDumps =
        dumps.stream().filter(dump -> pages.contains(dump.identity())).toList();
    return JudgedCluster.of(own, ownDumps, interval, new Conclusions());
  }

  private static Set<String> pages(List<Output> outputs) {
    return outputs.stream()
        .flatMap(one -> one.rows(Page.class))
        .map(page -> page.dump().identity())
        .collect(Collectors.toSet());
  }

  private boolean isCluster(Set<String> part) {
    return part.stream().anyMatch(assignment::isCluster);
  }

  private void report(Conclusions found) {
    parts.keySet().stream().filter(this::isCluster).forEach(part -> names.put(part, nameOf(part)));
    parts.forEach((part, one) -> found.include(Optional.ofNullable(names.get(part)), one.found()));
    found.weakestQuorum(names.keySet().stream().map(one -> judged(one).found().quorum()).toList());
    Set<String> named = pages(outputs);
    MetricRules.check(
        dumps.stream().filter(dump -> !named.contains(dump.identity())).toList(),
        interval,
        dump -> false,
        found);
    if (names.size() > 1) {
      found.missing(
          "whether the logs and metrics cover each cluster",
          "Diagnose each cluster by itself. If one replaced another, pass only the output since then.");
    }
    List<String> others =
        parts.keySet().stream()
            .filter(part -> !isCluster(part))
            .flatMap(part -> judged(part).rules().memberNames().stream())
            .distinct()
            .toList();
    if (!others.isEmpty()) {
      found.missing(
          "the cluster of " + Words.list(others) + ", which no ID links to the other outputs",
          "Add its member list. If it has left, pass only the output since then.");
    }
  }

  private JudgedCluster judged(Set<String> part) {
    return Objects.requireNonNull(parts.get(part));
  }

  /** The members of two clusters may have the same names and addresses, or the same default ID. */
  private String nameOf(Set<String> part) {
    Set<String> taken =
        parts.keySet().stream()
            .filter(other -> isCluster(other) && !other.equals(part))
            .flatMap(this::possibleNames)
            .collect(Collectors.toSet());
    return possibleNames(part)
        .filter(name -> !taken.contains(name))
        .findFirst()
        .orElse(possibleNames(part).findFirst().orElse("output") + " #" + (names.size() + 1));
  }

  private Stream<String> possibleNames(Set<String> part) {
    StatusRules rules = judged(part).rules();
    return Stream.of(
            rules.memberNames().stream(),
            rules.memberIds().stream().map(id -> "member " + id),
            rules.memberAddresses().stream())
        .flatMap(each -> each);
  }

  /** Whether any member's status is known. */
  public boolean hasStatus() {
    return parts.values().stream().anyMatch(one -> one.rules().hasStatus());
  }

  /** Whether a running member has one of these IDs, and that is no default ID. */
  public boolean isLive(Set<String> memberIds) {
    Set<String> live = assignment.groupsOf(Set.of(ClusterLinks.LIVE));
    return !Collections.disjoint(live, assignment.groupsOf(Identifiers.ofIds(memberIds.stream())));
  }

  /** The names of the clusters that have these identifiers; empty unless there are several. */
  public List<String> namesOf(Set<String> identifiers) {
    return partsWith(assignment.groupsOf(identifiers))
        .flatMap(part -> Stream.ofNullable(names.get(part)))
        .sorted()
        .toList();
  }

  private Stream<Set<String>> partsWith(Set<String> groups) {
    return parts.keySet().stream().filter(part -> !Collections.disjoint(part, groups));
  }

  /** The clusters; empty if all evidence was judged as one. */
  public List<SeparateCluster> separateClusters() {
    return names.entrySet().stream()
        .map(
            one ->
                new SeparateCluster(
                    one.getValue(),
                    judged(one.getKey()).rules().memberNames(),
                    logs.stream()
                        .filter(
                            log ->
                                partsWith(origins.groupsOf(log))
                                    .toList()
                                    .equals(List.of(one.getKey())))
                        .map(LoggedIds::name)
                        .toList(),
                    judged(one.getKey()).found().quorum().orElse(null)))
        .toList();
  }

  /**
   * The names of the logs that no output is known to share a cluster with, so that none ends their
   * faults. Of several files of one member, those without an ID follow the others.
   */
  public Set<String> unlinkedLogs() {
    Set<String> linked = new HashSet<>();
    logs.stream()
        .filter(log -> !origins.groupsOf(log).isEmpty())
        .forEach(log -> linked.add(log.name()));
    return logs.stream()
        .filter(log -> origins.groupsOf(log).isEmpty())
        .filter(log -> !log.own().isEmpty() || !linked.contains(log.name()))
        .map(LoggedIds::name)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /**
   * The clusters whose state can end the faults of the other logs, and the errors of clients. There
   * are none if such an error is from a cluster that no output has.
   */
  public List<JudgedCluster> ofLogs(Conclusions found) {
    List<String> errors = unlinkedErrors();
    Set<String> unlinked = unlinkedLogs();
    if (hasStatus() && !(unlinked.isEmpty() && errors.isEmpty())) {
      found.missing(
          "the cluster of "
              + Words.list(Stream.concat(unlinked.stream(), errors.stream()).toList())
              + ", whose ID, name or address no other output has",
          "Add the member list and the status of that cluster, and a log's first lines.");
    }
    if (!errors.isEmpty()) {
      return List.of();
    }
    Set<String> groups = new HashSet<>();
    logs.forEach(log -> groups.addAll(origins.groupsOf(log)));
    return groups.isEmpty()
        ? List.copyOf(parts.values())
        : groups.stream().map(this::ofLog).distinct().toList();
  }

  /** Outputs that are only judged with a cluster do not make their logs the cluster's. */
  private JudgedCluster ofLog(String group) {
    Set<String> part = partsWith(Set.of(group)).findFirst().orElseThrow();
    return assignment.isCluster(group) || !isCluster(part)
        ? judged(part)
        : readings.judged(Set.copyOf(Sets.filter(part, one -> !assignment.isCluster(one))));
  }

  private List<String> unlinkedErrors() {
    return assignment.groups().stream()
        .map(assignment::ownOutputs)
        .filter(own -> own.stream().allMatch(LogOrigins::isMark))
        .flatMap(List::stream)
        .map(mark -> "an error in " + mark.context().file())
        .distinct()
        .toList();
  }
}
