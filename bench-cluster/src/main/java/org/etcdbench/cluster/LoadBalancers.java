package org.etcdbench.cluster;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;

/** Recognizes an endpoint that spreads its connections over several members. */
public record LoadBalancers(Access access, Tokens tokens, Time time) {
  /**
   * A round-robin balancer shows after 2 connections. One that picks at random among 3 members goes
   * unnoticed in 1 of 2,187 checks.
   */
  private static final int CONNECTIONS = 8;

  /**
   * Returns an error message for the first endpoint that leads to more than one member.
   *
   * @param listed the cluster's member list
   */
  public Optional<String> among(List<Endpoint> endpoints, List<ListedMember> listed)
      throws InterruptedException {
    for (Endpoint endpoint : endpoints) {
      List<String> members =
          listed.size() < 2 || isOwnUrl(endpoint, listed)
              ? List.of()
              : responders(endpoint, listed);
      if (members.size() > 1) {
        return Optional.of(
            endpoint.uri()
                + " is served by members "
                + String.join(", ", members)
                + ", which suggests a load balancer; specify each member's own URL");
      }
    }
    return Optional.empty();
  }

  /** Whether the member that responded is the only one to advertise this URL. */
  private static boolean isOwnUrl(Endpoint endpoint, List<ListedMember> listed) {
    return listed.stream()
        .filter(member -> member.clientUrls().contains(endpoint.uri().toString()))
        .map(ListedMember::name)
        .toList()
        .equals(List.of(endpoint.member()));
  }

  /** The names of the members that respond on new connections to the endpoint. */
  private List<String> responders(Endpoint endpoint, List<ListedMember> listed)
      throws InterruptedException {
    Map<String, String> names =
        listed.stream().collect(Collectors.toMap(ListedMember::id, ListedMember::label));
    List<MemberAddress> same = Collections.nCopies(CONNECTIONS, new MemberAddress(endpoint, null));
    try (MemberLinks links = MemberLinks.open(same, access, tokens, time)) {
      var unused = links.ask(MemberLink::status);
      return links.links().stream()
          .flatMap(link -> link.memberId().stream())
          .map(id -> names.getOrDefault(id, id))
          .distinct()
          .sorted()
          .toList();
    }
  }
}
