package org.etcdbench.core.cluster.operate;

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
import org.etcdbench.core.cluster.MemberAddress;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.result.member.MemberEntry;

/**
 * Finds a URL for each member of the member list at which it is this member that answers. What
 * members advertise may lead to another one, or nowhere: etcd's default is {@code
 * http://localhost:2379} for all.
 *
 * @param listed the member list
 * @param given the URLs that the user named, all of which were asked who answers there
 * @param answered which of them lead to which member, by its id; where nobody answers is missing
 * @param plainToo whether a member may be asked over a connection that is not secured
 */
record MemberSearch(
    List<MemberEntry> listed, List<URI> given, Map<URI, String> answered, boolean plainToo) {
  MemberSearch {
    listed = List.copyOf(listed);
    given = List.copyOf(given);
    answered = Map.copyOf(answered);
  }

  /** URLs that are still to be asked who answers there. */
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
        .filter(url -> plainToo || url.getScheme().equals("https"))
        .toList();
  }

  /** An advertised URL as ours; empty if it is none that can be asked. */
  static Optional<URI> usable(String advertised) {
    try {
      return Optional.of(Endpoint.of(URI.create(advertised)).uri());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Where each member is to be asked.
   *
   * @param found which of the open URLs lead to which member, by its id; where nobody answers is
   *     missing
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
   * Where it answers itself, first as it advertises: a name that a user gives may lead to another
   * member next time. Else where nobody does, which is how it looks if it is down; else where
   * another one does.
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
