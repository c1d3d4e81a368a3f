package org.etcdbench.cluster.operate;

import java.util.List;
import org.etcdbench.cluster.MemberAddress;

/**
 * The client addresses resolved from a member list. Unstarted members are omitted.
 *
 * @param addresses one per member with a usable URL, in list order
 * @param leftOut an explanation for each member without one
 */
public record MemberAddresses(List<MemberAddress> addresses, List<String> leftOut) {

  public MemberAddresses {
    addresses = List.copyOf(addresses);
    leftOut = List.copyOf(leftOut);
  }
}
