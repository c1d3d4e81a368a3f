package org.etcdbench.cluster.operate;

import java.net.URI;
import java.util.List;

/**
 * Like {@link MemberAddresses}, without member IDs. Unstarted members are omitted.
 *
 * @param urls one per member with a usable URL, in list order
 * @param leftOut an explanation for each member without one
 */
public record MemberUrls(List<URI> urls, List<String> leftOut) {

  public MemberUrls {
    urls = List.copyOf(urls);
    leftOut = List.copyOf(leftOut);
  }
}
