package org.etcdbench.diagnose.capture;

import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.util.Units;

/**
 * The status of the members that the user specified.
 *
 * @param endpoints the endpoints, named as in the member list
 * @param statuses in the order of {@code endpoints}
 * @param unnamed cluster members that the user did not specify
 * @param ids the known member IDs, by name
 */
record MemberSurvey(
    List<Endpoint> endpoints,
    List<MemberStatus> statuses,
    List<String> unnamed,
    Map<String, String> ids) {

  MemberSurvey {
    endpoints = List.copyOf(endpoints);
    statuses = List.copyOf(statuses);
    unnamed = List.copyOf(unnamed);
    ids = Map.copyOf(ids);
  }

  /**
   * Queries each member's status.
   *
   * @throws ClusterException if no member responds
   */
  static MemberSurvey ask(Operator operator) throws ClusterException, InterruptedException {
    List<MemberStatus> statuses = operator.statuses();
    if (statuses.stream().noneMatch(MemberStatus::answered)) {
      throw new ClusterException("no member is responding: " + describeErrors(statuses));
    }
    List<MemberEntry> listed = operator.membersIfKnown();
    operator.refuseProxy(listed);
    List<Endpoint> endpoints = new ArrayList<>();
    for (int i = 0; i < statuses.size(); i++) {
      URI url = operator.urls().get(i);
      Optional<MemberEntry> entry = entry(listed, statuses.get(i), url.toString());
      if (entry.isEmpty() && statuses.get(i).answered() && !listed.isEmpty()) {
        throw new ClusterException(
            "the member at "
                + url
                + " is not in the same cluster as the first member that responded");
      }
      endpoints.add(
          new Endpoint(entry.map(MemberEntry::name).orElse(Endpoint.of(url).member()), url));
    }
    Set<String> named = endpoints.stream().map(Endpoint::member).collect(Collectors.toSet());
    Map<String, String> ids = new HashMap<>();
    listed.forEach(member -> ids.put(member.name(), member.id()));
    for (int i = 0; i < statuses.size(); i++) {
      if (statuses.get(i).answered()) {
        ids.put(endpoints.get(i).member(), statuses.get(i).id());
      }
    }
    return new MemberSurvey(
        endpoints,
        statuses,
        listed.stream().map(MemberEntry::name).filter(name -> !named.contains(name)).toList(),
        ids);
  }

  /** Finds a member by ID, or by client URL if it did not respond. */
  private static Optional<MemberEntry> entry(
      List<MemberEntry> listed, MemberStatus status, String url) {
    return listed.stream()
        .filter(
            member ->
                status.answered()
                    ? member.id().equals(status.id())
                    : member.started() && member.clientUrls().contains(url))
        .findFirst();
  }

  private static String describeErrors(List<MemberStatus> statuses) {
    return statuses.stream()
        .map(member -> member.endpoint() + ": " + String.join(", ", member.errors()))
        .collect(Collectors.joining("; "));
  }

  /** Chooses the member to read from, preferring a follower to minimize the impact. */
  Endpoint reader() {
    MemberStatus preferred =
        statuses.stream()
            .filter(MemberStatus::answered)
            .min(Comparator.comparing(MemberStatus::learner).thenComparing(MemberStatus::leader))
            .orElseThrow();
    return endpoints.get(statuses.indexOf(preferred));
  }

  String role(Endpoint member) {
    MemberStatus status = statuses.get(endpoints.indexOf(member));
    return status.leader() ? "the leader" : status.learner() ? "a learner" : "a follower";
  }

  /** How many members the cluster has. */
  int size() {
    long named = endpoints.stream().map(Endpoint::member).distinct().count();
    return (int) named + unnamed.size();
  }

  /** Describes the cluster size and etcd versions. */
  String text() {

    String versions =
        statuses.stream()
            .filter(MemberStatus::answered)
            .map(MemberStatus::version)
            .distinct()
            .sorted()
            .collect(Collectors.joining(" and "));
    return Units.count(size(), "member") + " running etcd " + versions;
  }

  /** Describes member errors, unresponsive members and members that were not specified. */
  List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    for (int i = 0; i < statuses.size(); i++) {
      String errors = String.join("; ", statuses.get(i).errors());
      if (!errors.isEmpty()) {
        String says = statuses.get(i).answered() ? " reports: " : " is not responding: ";
        remarks.add(endpoints.get(i).member() + says + errors);
      }
    }
    if (!unnamed.isEmpty()) {
      remarks.add(
          "Client requests to "
              + String.join(" and ", unnamed)
              + " are not counted; use --cluster-members to include all members");
    }
    return remarks;
  }

  /** The default metrics URLs, by member name. */
  Map<String, URI> defaultMetricsUrls() {
    Map<String, URI> usual = new LinkedHashMap<>();
    endpoints.forEach(member -> usual.put(member.member(), member.uri().resolve("/metrics")));
    return usual;
  }

  /** The host of the first endpoint, for display. */
  String place() {
    return Optional.ofNullable(endpoints.get(0).uri().getHost()).orElse("");
  }
}
