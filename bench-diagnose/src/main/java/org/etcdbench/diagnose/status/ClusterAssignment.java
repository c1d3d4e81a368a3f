package org.etcdbench.diagnose.status;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.diagnose.fault.DisjointSets;
import org.etcdbench.diagnose.fault.MembershipChange;
import org.etcdbench.diagnose.status.Observation.Alarms;
import org.etcdbench.diagnose.status.Observation.AtAddress;
import org.etcdbench.diagnose.status.Observation.Change;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.HealthPass;
import org.etcdbench.diagnose.status.Observation.LogLines;
import org.jspecify.annotations.Nullable;

/**
 * Groups the outputs that are known to be from one cluster: by the IDs and addresses in their rows,
 * or else by where their commands were sent. A group is either a cluster, or may be a part of any.
 */
final class ClusterAssignment {
  private final ClusterLinks byId = new ClusterLinks();

  /** The groups of {@link #byId}, with the addresses that are not ambiguous. */
  private final DisjointSets links = new DisjointSets();

  private final IdentityHashMap<Output, String> roots = new IdentityHashMap<>();
  private final Set<String> allRoots;
  private final Set<String> clusters = new HashSet<>();
  private final Set<String> withIds = new HashSet<>();

  /**
   * The group of each root that is no cluster itself, if the circumstances of an output show it.
   */
  private final Map<String, String> joined = new HashMap<>();

  /** The clusters that were seen through an endpoint, on a host, or in a file or directory. */
  private final SetMultimap<Object, String> seenAt = HashMultimap.create();

  private final SetMultimap<String, String> scopes = HashMultimap.create();
  private final List<Output> outputs;

  /** The group of each output, except those that {@link #isOfAnyCluster are of any}. */
  private final IdentityHashMap<Output, String> groups = new IdentityHashMap<>();

  private final ListMultimap<String, Output> byGroup = ArrayListMultimap.create();

  /** Takes the outputs in the order in which they were read. */
  ClusterAssignment(List<Output> outputs) {
    this.outputs = outputs;
    link();
    allRoots = Set.copyOf(roots.values());
    outputs.forEach(output -> cluster(output).ifPresent(cluster -> notePlaces(output, cluster)));
    joinUnlisted();
    joinAlarms();
    IdentityHashMap<Output, String> later = byDestination(Lists.reverse(outputs));
    IdentityHashMap<Output, String> earlier = byDestination(outputs);
    for (Output output : outputs) {
      if (!isOfAnyCluster(output)) {
        String group =
            byIdentifiers(output)
                .or(() -> between(output, earlier.get(output), later.get(output)))
                .or(() -> byPlace(output))
                .orElseGet(() -> ofItsOwn(output));
        groups.put(output, group);
        byGroup.put(group, output);
      }
    }
  }

  private void link() {
    List<Set<String>> ids = outputs.stream().map(byId::add).toList();
    List<Set<String>> all = Streams.zip(outputs.stream(), ids.stream(), this::identifiers).toList();
    all.forEach(links::join);
    for (int i = 0; i < outputs.size(); i++) {
      Output output = outputs.get(i);
      links.roots(all.get(i)).forEach(root -> roots.put(output, root));
    }
    SplitClusters.in(outputs, roots).forEach(links::join);
    roots.replaceAll((output, root) -> links.roots(Set.of(root)).iterator().next());
    for (Set<String> own : ids) {
      withIds.addAll(links.roots(own));
      if (byId.roots(own).stream().anyMatch(byId::isCluster)) {
        clusters.addAll(links.roots(own));
      }
    }
  }

  private Set<String> identifiers(Output output, Set<String> ids) {
    Set<String> all = new LinkedHashSet<>(ids);
    all.addAll(unambiguous(Identifiers.addresses(output)));
    if (output.context().isLive()) {
      all.add(ClusterLinks.LIVE);
    }
    return all;
  }

  private Set<String> unambiguous(Set<String> addresses) {
    return Sets.filter(addresses, address -> !byId.isAmbiguous(address));
  }

  /** The groups, in the order of their first outputs. */
  List<String> groups() {
    return outputs.stream().map(groups::get).filter(Objects::nonNull).distinct().toList();
  }

  boolean isCluster(String group) {
    return clusters.contains(group);
  }

  /** The outputs of one group, without the marks of logs that belong to every group. */
  List<Output> ownOutputs(String group) {
    return byGroup.get(group);
  }

  List<Output> outputsOf(Collection<String> some) {
    return outputs.stream()
        .filter(one -> !groups.containsKey(one) || some.contains(groups.get(one)))
        .toList();
  }

  /** The groups that have any of these IDs or addresses. */
  Set<String> groupsOf(Set<String> identifiers) {
    return unambiguous(identifiers).stream()
        .flatMap(one -> groupOf(one).or(() -> only(one)).stream())
        .collect(Collectors.toSet());
  }

  private Optional<String> groupOf(String identifier) {
    return links.roots(Set.of(identifier)).stream()
        .filter(allRoots::contains)
        .map(root -> joined.getOrDefault(root, root))
        .findFirst();
  }

  /** The group of an output that nothing links to another, except for the same question. */
  private static String ofItsOwn(Output output) {
    Context context = output.context();
    Set<String> addresses = Identifiers.addresses(output);
    return List.of(context.destination(), addresses.stream().sorted().toList()).toString();
  }

  /**
   * Chooses between the groups that the same destination reached before and after an output. If
   * they differ, good news must count for neither.
   */
  private Optional<String> between(Output output, @Nullable String before, @Nullable String after) {
    boolean switched = before != null && after != null && !before.equals(after) && isCluster(after);
    boolean good =
        output.rows().stream().allMatch(row -> row instanceof Alarms || row instanceof HealthPass);
    return switched && good
        ? Optional.of(ofItsOwn(output))
        : Optional.ofNullable(before).or(() -> Optional.ofNullable(after));
  }

  /** Whether the output only marks the place of a log, which each cluster's order must include. */
  private static boolean isOfAnyCluster(Output output) {
    Context context = output.context();
    return output.rows().get(0) instanceof LogLines lines
        && (!lines.ofClient()
            || (context.host().isEmpty()
                && Identifiers.addresses(output).isEmpty()
                && Identifiers.addresses(context).isEmpty()));
  }

  private Optional<String> cluster(Output output) {
    return Optional.ofNullable(roots.get(output))
        .map(root -> joined.getOrDefault(root, root))
        .filter(this::isCluster);
  }

  private void notePlaces(Output output, String cluster) {
    Context context = output.context();
    Streams.concat(
            Identifiers.addresses(context).stream(),
            Identifiers.names(output).stream(),
            Stream.of(Identifiers.ofName(context.host())),
            widerPlaces(context))
        .forEach(place -> seenAt.put(place, cluster));
    if (!context.scope().isEmpty()) {
      scopes.put(cluster, context.scope());
    }
  }

  /** From the most to the least exact. The last is the same for all outputs. */
  private static Stream<Object> widerPlaces(Context context) {
    return Stream.of(
        List.of("transcript", context.transcript()),
        List.of("directory", context.directory()),
        List.of("anywhere"));
  }

  /** An alarm belongs to a whole cluster, so no guess may assign one, or the lack of one. */
  private Optional<String> byPlace(Output output) {
    Context context = output.context();
    Stream<Object> places =
        context.host().isEmpty()
            ? widerPlaces(context).filter(any -> !AlarmRules.isAbout(output))
            : Stream.of(Identifiers.ofName(context.host()));
    return firstAt(places, context);
  }

  private Optional<String> firstAt(Stream<Object> places, Context context) {
    return places
        .flatMap(place -> only(place).stream())
        .filter(cluster -> context.mayBeIn(scopes.get(cluster)))
        .findFirst();
  }

  private Optional<String> only(Object place) {
    Set<String> seen = seenAt.get(place);
    return seen.size() == 1 ? seen.stream().findFirst() : Optional.empty();
  }

  /** Finds the cluster of a service's address, of a member that is down, and of a changed one. */
  private void joinUnlisted() {
    IdentityHashMap<Output, String> earlier = byDestination(outputs);
    for (int i = 0; i < outputs.size(); i++) {
      Output output = outputs.get(i);
      String root = roots.get(output);
      if (root != null && cluster(output).isEmpty()) {
        Streams.concat(
                unambiguous(Identifiers.addresses(output)).stream()
                    .filter(any -> !withIds.contains(root))
                    .flatMap(address -> only(address).stream()),
                ofChange(output, earlier),
                ofFailures(i))
            .filter(this::isCluster)
            .findFirst()
            .ifPresent(cluster -> joined.put(root, cluster));
      }
    }
  }

  /**
   * An alarm may be that of any member, so it belongs to the members that answered at the same
   * place. A whole cluster would show that member too.
   */
  private void joinAlarms() {
    Set<String> answering = new HashSet<>();
    roots.forEach(
        (output, root) -> {
          if (output.rows().stream().anyMatch(row -> Members.idOf(row).isPresent())) {
            answering.add(root);
          }
        });
    IdentityHashMap<Output, String> later = byDestination(Lists.reverse(outputs));
    for (Output output : outputs) {
      String root = roots.get(output);
      if (root != null && withIds.contains(root) && !answering.contains(root)) {
        Optional.ofNullable(later.get(output))
            .filter(group -> answering.contains(group) && !isCluster(group))
            .ifPresent(group -> joined.putIfAbsent(root, group));
      }
    }
  }

  /** An earlier list lacks an added member, and a later one lacks a removed member. */
  private Stream<String> ofChange(Output output, IdentityHashMap<Output, String> earlier) {
    if (!(output.rows().get(0) instanceof Change change)) {
      return Stream.empty();
    }
    Context context = output.context();
    Stream<Object> places =
        Stream.concat(Stream.of(Identifiers.ofName(context.host())), widerPlaces(context));
    return Streams.concat(
        Stream.ofNullable(earlier.get(output)),
        reached(context).stream(),
        firstAt(places, context).filter(any -> change.kind() == MembershipChange.REMOVED).stream());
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

  /** The group that has, or the cluster that was reached through, an endpoint of the command. */
  private Optional<String> reached(Context context) {
    Set<String> endpoints = unambiguous(Identifiers.addresses(context));
    List<String> holders = endpoints.stream().flatMap(one -> groupOf(one).stream()).toList();
    return Streams.concat(
            holders.stream().filter(this::isCluster),
            endpoints.stream().flatMap(address -> only(address).stream()),
            holders.stream())
        .findFirst();
  }

  /** Empty if neither the rows nor the command have an identifier that is not ambiguous. */
  private Optional<String> byIdentifiers(Output output) {
    String root = roots.get(output);
    if (root != null) {
      return Optional.of(joined.getOrDefault(root, root));
    }
    Context context = output.context();
    return unambiguous(Identifiers.addresses(context)).isEmpty()
        ? Optional.empty()
        : reached(context).or(() -> Optional.of(ofItsOwn(output)));
  }

  /** For each output, the group of the last one before it whose command went to the same place. */
  private IdentityHashMap<Output, String> byDestination(List<Output> ordered) {
    Map<Object, String> last = new HashMap<>();
    IdentityHashMap<Output, String> found = new IdentityHashMap<>();
    for (Output output : ordered) {
      Object destination = output.context().destination();
      Optional.ofNullable(last.get(destination)).ifPresent(group -> found.put(output, group));
      // an unknown address is more often another name of this cluster than a move to the next
      byIdentifiers(output)
          .ifPresent(
              group ->
                  last.merge(destination, group, (old, now) -> withIds.contains(now) ? now : old));
    }
    return found;
  }
}
