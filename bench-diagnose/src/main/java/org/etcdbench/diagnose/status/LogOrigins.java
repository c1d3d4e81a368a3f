package org.etcdbench.diagnose.status;

import com.google.common.base.Splitter;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.diagnose.fault.DefaultIds;
import org.etcdbench.diagnose.fault.LoggedIds;
import org.etcdbench.diagnose.fault.RelatedLogs;
import org.etcdbench.diagnose.status.Observation.LogLines;

/**
 * Finds the groups of outputs that have the member of each log. The first of these that the log has
 * decides: IDs, URLs, the member's name, and the name of its pod, host or file.
 */
final class LogOrigins {
  /** etcd's default for {@code --name}. */
  private static final String DEFAULT_NAME = "default";

  private final ClusterAssignment assignment;
  private final List<Known> known;
  private final List<Context> marks;
  private final Map<LoggedIds, Set<String>> groups = new LinkedHashMap<>();

  /**
   * What the outputs of a group say about its members.
   *
   * @param names those in its member lists
   * @param places the names of its pods and hosts
   */
  private record Known(
      String group,
      Set<String> clusterIds,
      Set<String> addresses,
      Set<String> names,
      Set<String> places,
      Set<String> scopes,
      Set<Object> withDefaultId) {
    static Known of(String group, List<Output> outputs) {
      Known known =
          new Known(
              group,
              new HashSet<>(),
              new HashSet<>(),
              new HashSet<>(),
              new HashSet<>(),
              new HashSet<>(),
              new HashSet<>());
      outputs.stream().filter(one -> !isMark(one)).forEach(known::add);
      return known;
    }

    private void add(Output output) {
      Context context = output.context();
      clusterIds.addAll(Identifiers.clusterIds(output));
      addresses.addAll(Identifiers.addresses(output));
      names.addAll(Identifiers.names(output));
      output
          .rows(Observation.AtAddress.class)
          .map(row -> Addresses.plain(row.address()).replaceFirst("[.:].*", ""))
          .forEach(host -> places.add(Identifiers.ofName(host)));
      if (!context.host().isEmpty() && Identifiers.addresses(context).isEmpty()) {
        places.add(Identifiers.ofName(context.host()));
      }
      if (!context.scope().isEmpty()) {
        scopes.add(context.scope());
      }
      if (Identifiers.hasDefaultId(output) && Identifiers.addresses(context).isEmpty()) {
        withDefaultId.add(context.destination());
      }
    }
  }

  LogOrigins(List<LoggedIds> logs, List<Output> outputs, ClusterAssignment assignment) {
    this.assignment = assignment;
    this.known =
        assignment.groups().stream().map(one -> Known.of(one, assignment.ownOutputs(one))).toList();
    this.marks = outputs.stream().filter(LogOrigins::isMark).map(Output::context).toList();
    Map<LoggedIds, Set<String>> direct = new LinkedHashMap<>();
    logs.forEach(log -> direct.put(log, find(log)));
    RelatedLogs related = new RelatedLogs(logs);
    direct.forEach(
        (log, own) ->
            groups.put(
                log,
                own.isEmpty()
                    ? direct.entrySet().stream()
                        .filter(other -> !other.getValue().isEmpty())
                        .filter(other -> related.areLinked(log, other.getKey()))
                        .flatMap(other -> other.getValue().stream())
                        .collect(Collectors.toSet())
                    : own));
  }

  static boolean isMark(Output output) {
    return output.rows().get(0) instanceof LogLines;
  }

  /** Empty if no output is known to be from the log's cluster. */
  Set<String> groupsOf(LoggedIds log) {
    return groups.getOrDefault(log, Set.of());
  }

  private Set<String> find(LoggedIds log) {
    Set<String> byId = assignment.groupsOf(Identifiers.ofIds(log.unique().stream()));
    boolean idsDecide = !byId.isEmpty() || !log.own().stream().allMatch(DefaultIds::include);
    Set<String> clusterIds =
        log.clusters().stream().map(Addresses::key).collect(Collectors.toSet());
    List<Context> read =
        marks.stream()
            .filter(one -> one.host().equals(log.source()) || one.file().equals(log.source()))
            .toList();
    return known.stream()
        .filter(one -> mayOverlap(clusterIds, one.clusterIds()))
        .filter(one -> idsDecide ? byId.contains(one.group()) : has(one, log, read))
        .map(Known::group)
        .collect(Collectors.toSet());
  }

  /**
   * Decides without a unique ID.
   *
   * @param read the commands that printed the log
   */
  private boolean has(Known group, LoggedIds log, List<Context> read) {
    Set<String> addresses = Identifiers.ofAddresses(log.urls().stream());
    Set<String> names = log.names().stream().map(Identifiers::ofName).collect(Collectors.toSet());
    if (!mayOverlap(names, group.names())
        || !read.stream().allMatch(context -> context.mayBeIn(group.scopes()))
        || (log.hasDefaultId()
            && assignment.ownOutputs(group.group()).stream()
                .noneMatch(Identifiers::hasDefaultId))) {
      return false;
    }
    if (!addresses.isEmpty() && !(group.addresses().isEmpty() && group.names().isEmpty())) {
      return !Collections.disjoint(addresses, group.addresses());
    }
    return Stream.concat(log.names().stream(), placesOf(log))
            .filter(name -> !name.equals(DEFAULT_NAME))
            .map(Identifiers::ofName)
            .anyMatch(name -> group.names().contains(name) || group.places().contains(name))
        || (log.hasDefaultId()
            && read.stream().map(Context::destination).anyMatch(group.withDefaultId()::contains));
  }

  /** The pod or host, or else the file without its extension, and its directory. */
  private static Stream<String> placesOf(LoggedIds log) {
    List<String> path = Splitter.on('/').splitToList(log.name());
    String last = path.get(path.size() - 1);
    return Stream.concat(
        Stream.of(last, last.replaceFirst("\\..*", "")),
        path.stream().skip(Math.max(0, path.size() - 2)).limit(1));
  }

  private static boolean mayOverlap(Set<String> one, Set<String> other) {
    return one.isEmpty() || other.isEmpty() || !Collections.disjoint(one, other);
  }
}
