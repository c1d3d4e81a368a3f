package org.etcdbench.diagnose.status;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.Problem;

/**
 * Decides which groups of outputs are judged together. Those that may or may not be from one
 * cluster are judged both ways, and stay apart if the others would hide a problem of theirs.
 */
final class ClusterReadings {
  private final ClusterAssignment assignment;
  private final Function<List<Output>, JudgedCluster> judge;
  private final Map<Set<String>, JudgedCluster> judged = new HashMap<>();

  ClusterReadings(ClusterAssignment assignment, Function<List<Output>, JudgedCluster> judge) {
    this.assignment = assignment;
    this.judge = judge;
  }

  JudgedCluster judged(Set<String> groups) {
    return judged.computeIfAbsent(groups, first -> judge.apply(assignment.outputsOf(groups)));
  }

  /** The sets of groups, in the order of their first outputs. */
  List<Set<String>> parts() {
    List<String> groups = assignment.groups();
    List<Set<String>> clusters =
        groups.stream().filter(assignment::isCluster).map(Set::of).toList();
    List<Set<String>> others =
        join(groups.stream().filter(one -> !assignment.isCluster(one)).map(Set::of).toList());
    List<Set<String>> all = new ArrayList<>(clusters);
    all.addAll(others);
    return (clusters.size() == 1 ? join(all) : all)
        .stream()
            .sorted(
                Comparator.comparingInt(
                    part -> part.stream().mapToInt(groups::indexOf).min().orElseThrow()))
            .toList();
  }

  private List<Set<String>> join(List<Set<String>> parts) {
    if (parts.size() < 2) {
      return parts;
    }
    Map<Set<String>, List<Set<String>>> byScopes =
        parts.stream()
            .collect(Collectors.groupingBy(this::scopes, LinkedHashMap::new, Collectors.toList()));
    if (byScopes.keySet().stream().filter(scopes -> !scopes.isEmpty()).count() > 1) {
      return byScopes.values().stream().flatMap(same -> join(same).stream()).toList();
    }
    Set<String> all = new LinkedHashSet<>();
    parts.forEach(all::addAll);
    JudgedCluster together = judged(all);
    Severity apart = worst(parts.stream().flatMap(part -> problems(part, all).stream()).toList());
    List<Set<String>> hidden = parts.stream().filter(part -> isHidden(part, all)).toList();
    if (hidden.isEmpty() || worst(together.serious()).compareTo(apart) < 0) {
      return List.of(all);
    }
    List<Set<String>> result = new ArrayList<>(hidden);
    result.addAll(join(parts.stream().filter(part -> !hidden.contains(part)).toList()));
    return result;
  }

  private Set<String> scopes(Set<String> part) {
    return part.stream()
        .flatMap(group -> assignment.ownOutputs(group).stream())
        .map(output -> output.context().scope())
        .filter(scope -> !scope.isEmpty())
        .collect(Collectors.toSet());
  }

  private boolean isHidden(Set<String> part, Set<String> all) {
    JudgedCluster together = judged(all);
    List<Problem> own = problems(part, all);
    boolean dismissed =
        !own.isEmpty()
            && !together.rules().memberIds().containsAll(judged(part).rules().memberIds());
    return dismissed
        || own.stream()
            .anyMatch(one -> together.serious().stream().noneMatch(other -> covers(other, one)));
  }

  /**
   * Alone, one or two members that are down look like a cluster that serves nothing. They may be
   * members of the others, unless an output with all of those lacks their addresses.
   */
  private List<Problem> problems(Set<String> part, Set<String> all) {
    JudgedCluster alone = judged(part);
    boolean few =
        alone.rules().memberNames().size() < ClusterLinks.MIN_MEMBERS
            && part.stream().noneMatch(assignment::isCluster)
            && !(hasAddress(part) && showAllMembers(all));
    return Lists.transform(
        alone.serious(),
        one -> few && one.fault() == Fault.MEMBER_DOWN ? one.as(Severity.WARNING) : one);
  }

  private boolean hasAddress(Set<String> groups) {
    return groups.stream()
        .flatMap(group -> assignment.ownOutputs(group).stream())
        .anyMatch(output -> !Identifiers.addresses(output).isEmpty());
  }

  private boolean showAllMembers(Set<String> groups) {
    return groups.stream()
        .flatMap(group -> assignment.ownOutputs(group).stream())
        .anyMatch(ClusterLinks::showsAllMembers);
  }

  private static Severity worst(Collection<Problem> problems) {
    return problems.stream()
        .map(Problem::severity)
        .min(Comparator.naturalOrder())
        .orElse(Severity.NOTE);
  }

  private static boolean covers(Problem problem, Problem other) {
    return problem.fault() == other.fault() && problem.severity().compareTo(other.severity()) <= 0;
  }
}
