package org.etcdbench.core.cluster.operate;

import java.net.URI;
import java.util.List;

/**
 * Where the members of a member list can be asked, without who is meant: see {@link
 * MemberAddresses}.
 *
 * @param urls of each member that can be asked, one, in the order of the list
 * @param leftOut the others, a sentence for each with the reason; members that have not started are
 *     among neither
 */
public record MemberUrls(List<URI> urls, List<String> leftOut) {

  public MemberUrls {
    urls = List.copyOf(urls);
    leftOut = List.copyOf(leftOut);
  }
}
