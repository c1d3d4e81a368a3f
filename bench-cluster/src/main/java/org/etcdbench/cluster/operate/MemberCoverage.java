package org.etcdbench.cluster.operate;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.MemberLinks;
import org.etcdbench.core.result.member.MemberEntry;

/**
 * How much of a cluster a set of endpoints covers.
 *
 * @param members the number of started members
 * @param withoutEndpoint the started members that no endpoint leads to
 */
public record MemberCoverage(int members, List<MemberEntry> withoutEndpoint) {
  public MemberCoverage {
    withoutEndpoint = List.copyOf(withoutEndpoint);
  }

  /**
   * Returns the coverage of these endpoints; empty if the member list is unavailable. Call it after
   * querying the endpoints, whose responses identify them.
   */
  static Optional<MemberCoverage> of(MemberLinks members) throws InterruptedException {
    if (members.links().stream().allMatch(link -> link.memberId().isEmpty())) {
      // asking again would only repeat the wait
      return Optional.empty();
    }
    try {
      List<MemberEntry> listed = Operator.list(members);
      // a gRPC proxy lists proxies instead of members
      return listed.stream().anyMatch(MemberEntry::proxy)
          ? Optional.empty()
          : Optional.of(of(listed, members.links()));
    } catch (ClusterException e) {
      return Optional.empty();
    }
  }

  private static MemberCoverage of(List<MemberEntry> listed, List<MemberLink> links) {
    Set<String> covered = new HashSet<>();
    links.forEach(
        link -> link.memberId().or(() -> advertiser(listed, link.url())).ifPresent(covered::add));
    List<MemberEntry> started = listed.stream().filter(MemberEntry::started).toList();
    return new MemberCoverage(
        started.size(), started.stream().filter(member -> !covered.contains(member.id())).toList());
  }

  /** The ID of the only member that advertises a URL. By default, all advertise localhost. */
  private static Optional<String> advertiser(List<MemberEntry> listed, String url) {
    List<MemberEntry> at =
        listed.stream().filter(member -> member.clientUrls().contains(url)).toList();
    return at.size() == 1 ? Optional.of(at.get(0).id()) : Optional.empty();
  }
}
