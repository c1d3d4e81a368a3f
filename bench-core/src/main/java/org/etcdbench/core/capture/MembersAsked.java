package org.etcdbench.core.capture;

import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.operate.Operator;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.MemberEntry;

/**
 * The members that were named, and what they say of themselves.
 *
 * @param endpoints where they are, by the names that the cluster has for them
 * @param statuses what they say, in the same order
 * @param unnamed members of the cluster that nobody named
 */
record MembersAsked(List<Endpoint> endpoints, List<MemberStatus> statuses, List<String> unnamed) {

  MembersAsked {
    endpoints = List.copyOf(endpoints);
    statuses = List.copyOf(statuses);
    unnamed = List.copyOf(unnamed);
  }

  /**
   * Asks them.
   *
   * @throws ClusterException if none answers
   */
  static MembersAsked ask(Operator operator) throws ClusterException, InterruptedException {
    List<MemberStatus> statuses = operator.statuses();
    if (statuses.stream().noneMatch(MemberStatus::answered)) {
      throw new ClusterException("no member is responding: " + whyNot(statuses));
    }
    List<MemberEntry> listed = listed(operator);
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
    return new MembersAsked(
        endpoints,
        statuses,
        listed.stream().map(MemberEntry::name).filter(name -> !named.contains(name)).toList());
  }

  /** One that does not tell who it is may be known by where the list says that it is. */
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

  private static String whyNot(List<MemberStatus> statuses) {
    return statuses.stream()
        .map(member -> member.endpoint() + ": " + String.join(", ", member.errors()))
        .collect(Collectors.joining("; "));
  }

  /** A learner does not tell it. */
  private static List<MemberEntry> listed(Operator operator) throws InterruptedException {
    try {
      return operator.members();
    } catch (ClusterException e) {
      return List.of();
    }
  }

  /** The one that is least missed while it is busy: a follower if there is one. */
  Endpoint reader() {
    MemberStatus least =
        statuses.stream()
            .filter(MemberStatus::answered)
            .min(Comparator.comparing(MemberStatus::learner).thenComparing(MemberStatus::leader))
            .orElseThrow();
    return endpoints.get(statuses.indexOf(least));
  }

  /** What a member is, for people. */
  String role(Endpoint member) {
    MemberStatus status = statuses.get(endpoints.indexOf(member));
    return status.leader() ? "the leader" : status.learner() ? "a learner" : "a follower";
  }

  /** How many members the cluster has. */
  int size() {
    long named = endpoints.stream().map(Endpoint::member).distinct().count();
    return (int) named + unnamed.size();
  }

  /** How many there are, and of which version. */
  String text() {
    int members = size();
    String versions =
        statuses.stream()
            .filter(MemberStatus::answered)
            .map(MemberStatus::version)
            .distinct()
            .sorted()
            .collect(Collectors.joining(" and "));
    return members + (members == 1 ? " member" : " members") + " running etcd " + versions;
  }

  /** What members complain of, and who cannot be asked. */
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

  /** Where the members' metrics are as a rule. */
  Map<String, URI> usualMetrics() {
    Map<String, URI> usual = new LinkedHashMap<>();
    endpoints.forEach(member -> usual.put(member.member(), member.uri().resolve("/metrics")));
    return usual;
  }

  /** The hosts that were named first, for people. */
  String place() {
    return Optional.ofNullable(endpoints.get(0).uri().getHost()).orElse("");
  }
}
