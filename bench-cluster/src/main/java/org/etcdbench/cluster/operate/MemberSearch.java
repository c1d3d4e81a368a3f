package org.etcdbench.cluster.operate;

import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.cluster.MemberAddress;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.member.MemberEntry;

/**
 * Finds a URL that really leads to each listed member. Advertised URLs may be unreachable or
 * shared: etcd's default is {@code http://localhost:2379} for every member.
 *
 * @param given the user's URLs, all of which have been probed
 * @param answered the responding member's ID by URL; unresponsive URLs are absent
 * @param allowPlaintext whether URLs without TLS may be used
 */
record MemberSearch(
    List<MemberEntry> listed, List<URI> given, Map<URI, String> answered, boolean allowPlaintext) {
  MemberSearch {
    listed = List.copyOf(listed);
    given = List.copyOf(given);
    answered = Map.copyOf(answered);
  }

  /** Returns the advertised URLs that still need probing. */
  Set<URI> open() {
    Set<URI> open = new LinkedHashSet<>();
    for (MemberEntry member : listed) {
      if (advertised(member).stream().noneMatch(url -> member.id().equals(answered.get(url)))) {
        open.addAll(advertised(member));
      }
    }
    given.forEach(open::remove);
    return open;
  }

  private List<URI> advertised(MemberEntry member) {
    return member.clientUrls().stream()
        .flatMap(url -> usable(url).stream())
        .filter(url -> allowPlaintext || url.getScheme().equals("https"))
        .toList();
  }

  /** Parses an advertised URL; empty if it is not a valid endpoint. */
  static Optional<URI> usable(String advertised) {
    try {
      return Optional.of(Endpoint.of(URI.create(advertised)).uri());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Chooses an address for each member.
   *
   * @param found the responding member's ID for each newly probed URL that responded
   */
  MemberAddresses result(Map<URI, String> found) {
    List<MemberAddress> addresses = new ArrayList<>();
    List<String> leftOut = new ArrayList<>();
    for (MemberEntry member : listed) {
      if (member.started()) {
        url(member, found)
            .ifPresentOrElse(
                url ->
                    addresses.add(new MemberAddress(new Endpoint(member.name(), url), member.id())),
                () -> leftOut.add(whyNot(member)));
      }
    }
    return new MemberAddresses(addresses, leftOut);
  }

  /**
   * Prefers a URL at which the member responded, advertised ones first, because a user's URL may be
   * load-balanced. Falls back to an unresponsive URL, as expected of a member that is down, and
   * finally to one that leads to another member.
   */
  private Optional<URI> url(MemberEntry member, Map<URI, String> found) {
    Map<URI, String> known = new HashMap<>(found);
    known.putAll(answered);
    List<URI> advertised = new ArrayList<>(advertised(member));
    advertised.sort(Comparator.comparing(url -> !given.contains(url)));
    return Stream.concat(advertised.stream(), given.stream())
        .filter(url -> member.id().equals(known.get(url)))
        .findFirst()
        .or(() -> advertised.stream().filter(url -> !known.containsKey(url)).findFirst())
        .or(() -> advertised.stream().findFirst());
  }

  private static String whyNot(MemberEntry member) {
    boolean plain = member.clientUrls().stream().anyMatch(url -> usable(url).isPresent());
    return "member "
        + member.name()
        + " was skipped because it advertises no usable client URL (advertised: "
        + (member.clientUrls().isEmpty() ? "none" : String.join(", ", member.clientUrls()))
        + ")"
        + (plain ? ": the user's password would be sent in plain text" : "")
        + "; specify its endpoint";
  }
}
