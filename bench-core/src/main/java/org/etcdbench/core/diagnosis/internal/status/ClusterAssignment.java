package org.etcdbench.core.diagnosis.internal.status;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Streams;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.diagnosis.internal.status.Observation.Alarms;
import org.etcdbench.core.diagnosis.internal.status.Observation.AtAddress;
import org.etcdbench.core.diagnosis.internal.status.Observation.Change;
import org.etcdbench.core.diagnosis.internal.status.Observation.Failure;
import org.etcdbench.core.diagnosis.internal.status.Observation.Listed;
import org.etcdbench.core.diagnosis.internal.status.Observation.LogLines;
import org.etcdbench.core.fault.internal.LoggedIds;
import org.etcdbench.core.fault.internal.MembershipChange;
import org.jspecify.annotations.Nullable;

/**
 * Assigns each output to a cluster: by the IDs and addresses in its rows, or else by where its
 * command was sent. A cluster is represented by its root in {@link ClusterLinks}.
 */
final class ClusterAssignment {
  /** The group of the outputs whose IDs and addresses no cluster has. */
  static final String UNASSIGNED = "unassigned";

  private final ClusterLinks links = new ClusterLinks();
  private final IdentityHashMap<Output, String> roots = new IdentityHashMap<>();
  private final Set<String> allRoots;

  /** The cluster of each root that is none itself, if the circumstances of an output show it. */
  private final Map<String, String> joined = new HashMap<>();

  /** The clusters that were seen through an endpoint, on a host, or in a file or directory. */
  private final SetMultimap<Object, String> seenAt = HashMultimap.create();

  private final List<Output> outputs;

  /** The group of each output, except those that {@link #isOfAnyCluster are of any}. */
  private final IdentityHashMap<Output, String> groups = new IdentityHashMap<>();

  /** Takes the outputs in the order in which they were read. */
  ClusterAssignment(List<Output> outputs) {
    this.outputs = outputs;
    outputs.forEach(links::add);
    for (Output output : outputs) {
      links.roots(Identifiers.of(output)).forEach(root -> roots.put(output, root));
      cluster(output).ifPresent(cluster -> notePlaces(output, cluster));
    }
    allRoots = Set.copyOf(roots.values());
    joinUnlisted();
    IdentityHashMap<Output, String> later = byDestination(Lists.reverse(outputs));
    IdentityHashMap<Output, String> earlier = byDestination(outputs);
    for (Output output : outputs) {
      if (!isOfAnyCluster(output)) {
        groups.put(
            output,
            byIdentifiers(output)
                .or(() -> between(output, earlier.get(output), later.get(output)))
                .or(() -> byPlace(output.context()))
                .orElse(UNASSIGNED));
      }
    }
  }

  /**
   * The clusters, and {@link #UNASSIGNED} if any output is, in the order of their first outputs.
   */
  List<String> groups() {
    return outputs.stream().map(groups::get).filter(Objects::nonNull).distinct().toList();
  }

  List<Output> outputsOf(String group) {
    return outputs.stream().filter(one -> group.equals(groups.getOrDefault(one, group))).toList();
  }

  List<Output> unassigned() {
    return outputs.stream().filter(one -> UNASSIGNED.equals(groups.get(one))).toList();
  }

  /** The logs that are from none of the clusters, if the outputs show any. */
  List<String> foreignLogs(List<LoggedIds> logs) {
    if (groups().stream().allMatch(UNASSIGNED::equals)) {
      return List.of();
    }
    return Stream.concat(
            logs.stream()
                .filter(log -> log.identifiesCluster() && groupsOf(log).isEmpty())
                .map(LoggedIds::name),
            unassigned().stream()
                .filter(one -> one.rows(LogLines.class).findAny().isPresent())
                .map(one -> "an error in " + one.context().file()))
        .distinct()
        .toList();
  }

  Set<String> groupsOf(LoggedIds log) {
    return groupsOf(log.all().stream().map(Identifiers::ofId).collect(Collectors.toSet()));
  }

  /**
   * Chooses between the groups that the same destination reached before and after an output. If
   * they differ, an empty list of alarms must clear those of neither.
   */
  private Optional<String> between(Output output, @Nullable String before, @Nullable String after) {
    boolean switched =
        before != null && after != null && !before.equals(after) && links.isCluster(after);
    return switched && output.rows().get(0) instanceof Alarms
        ? Optional.of(UNASSIGNED)
        : Optional.ofNullable(before).or(() -> Optional.ofNullable(after));
  }

  /** Whether the output only marks the place of a log, which each cluster's order must include. */
  private static boolean isOfAnyCluster(Output output) {
    return output.rows(LogLines.class).findAny().isPresent()
        && Identifiers.of(output).isEmpty()
        && Identifiers.of(output.context()).isEmpty();
  }

  /** The groups that have any of these identifiers. */
  Set<String> groupsOf(Set<String> identifiers) {
    return identifiers.stream()
        .flatMap(
            one ->
                links.roots(Set.of(one)).stream()
                    .filter(allRoots::contains)
                    .map(root -> clusterOfRoot(root).orElse(UNASSIGNED))
                    .findFirst()
                    .or(() -> only(one))
                    .stream())
        .collect(Collectors.toSet());
  }

  private Optional<String> cluster(Output output) {
    return Optional.ofNullable(roots.get(output)).flatMap(this::clusterOfRoot);
  }

  private Optional<String> clusterOfRoot(String root) {
    return links.isCluster(root) ? Optional.of(root) : Optional.ofNullable(joined.get(root));
  }

  private void notePlaces(Output output, String cluster) {
    Identifiers.of(output.context()).forEach(address -> seenAt.put(address, cluster));
    places(output.context()).forEach(place -> seenAt.put(place, cluster));
    // the name of a static pod is that of its node with a prefix
    output
        .rows(Listed.class)
        .flatMap(row -> Stream.of(row.entry().name(), "etcd-" + row.entry().name()))
        .forEach(name -> seenAt.put(List.of("host", name), cluster));
  }

  /** From the most to the least exact. The last is the same for all outputs. */
  private static Stream<Object> places(Context context) {
    return Stream.concat(
        Stream.of(context.host())
            .filter(host -> !host.isEmpty())
            .map(host -> List.of("host", host)),
        Stream.of(
            List.of("transcript", context.transcript()),
            List.of("directory", context.directory()),
            List.of("anywhere")));
  }

  private Optional<String> byPlace(Context context) {
    return places(context).flatMap(place -> only(place).stream()).findFirst();
  }

  private Optional<String> only(Object place) {
    Set<String> clusters = seenAt.get(place);
    return clusters.size() == 1 ? clusters.stream().findFirst() : Optional.empty();
  }

  /** Finds the cluster of a service's address, of a member that is down, and of a changed one. */
  private void joinUnlisted() {
    IdentityHashMap<Output, String> earlier = byDestination(outputs);
    for (int i = 0; i < outputs.size(); i++) {
      Output output = outputs.get(i);
      String root = roots.get(output);
      if (root != null && cluster(output).isEmpty()) {
        Streams.concat(
                Identifiers.of(output).stream().flatMap(address -> only(address).stream()),
                ofChange(output, earlier),
                ofFailures(i))
            .filter(links::isCluster)
            .findFirst()
            .ifPresent(cluster -> joined.put(root, cluster));
      }
    }
  }

  /** An earlier list lacks an added member, and a later one lacks a removed member. */
  private Stream<String> ofChange(Output output, IdentityHashMap<Output, String> earlier) {
    if (!(output.rows().get(0) instanceof Change change)) {
      return Stream.empty();
    }
    return Streams.concat(
        Stream.ofNullable(earlier.get(output)),
        reached(output.context()).stream(),
        byPlace(output.context())
            .filter(any -> change.kind() == MembershipChange.REMOVED)
            .stream());
  }

  /** etcdctl prints the failures of a status next to the rows of the other members. */
  private Stream<String> ofFailures(int position) {
    Output output = outputs.get(position);
    return Stream.of(position + 1, position - 1)
        .filter(i -> i >= 0 && i < outputs.size() && output.rows().get(0) instanceof Failure)
        .map(outputs::get)
        .filter(other -> areOfOneCommand(output, other))
        .flatMap(other -> cluster(other).stream());
  }

  private static boolean areOfOneCommand(Output failures, Output other) {
    return failures.context().transcript() == other.context().transcript()
        && failures.context().command() == other.context().command()
        && requests(failures).equals(requests(other));
  }

  private static Set<Observation.Request> requests(Output output) {
    return output.rows(AtAddress.class).map(Timeline::request).collect(Collectors.toSet());
  }

  /** The cluster that has, or was reached through, an endpoint of the command. */
  private Optional<String> reached(Context context) {
    Set<String> endpoints = Identifiers.of(context);
    return Stream.concat(
            links.roots(endpoints).stream().flatMap(root -> clusterOfRoot(root).stream()),
            endpoints.stream().flatMap(address -> only(address).stream()))
        .findFirst();
  }

  /** Empty if neither the rows nor the command have an identifier. */
  private Optional<String> byIdentifiers(Output output) {
    if (roots.containsKey(output)) {
      return Optional.of(cluster(output).orElse(UNASSIGNED));
    }
    return Identifiers.of(output.context()).isEmpty()
        ? Optional.empty()
        : Optional.of(reached(output.context()).orElse(UNASSIGNED));
  }

  /** For each output, the group of the last one before it whose command went to the same place. */
  private IdentityHashMap<Output, String> byDestination(List<Output> outputs) {
    Map<Object, String> last = new HashMap<>();
    IdentityHashMap<Output, String> found = new IdentityHashMap<>();
    for (Output output : outputs) {
      Object destination = output.context().destination();
      Optional.ofNullable(last.get(destination)).ifPresent(group -> found.put(output, group));
      // an unknown address is more often another name of this cluster than a move to the next
      byIdentifiers(output)
          .ifPresent(
              group ->
                  last.merge(destination, group, (old, now) -> now.equals(UNASSIGNED) ? old : now));
    }
    return found;
  }
}
