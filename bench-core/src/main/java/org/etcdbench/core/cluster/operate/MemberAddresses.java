package org.etcdbench.core.cluster.operate;

import java.util.List;
import org.etcdbench.core.cluster.MemberAddress;

/**
 * Where the members of a member list can be asked.
 *
 * @param addresses of each member that can be asked, one, in the order of the list
 * @param leftOut the others, a sentence for each with the reason; members that have not started are
 *     among neither
 */
public record MemberAddresses(List<MemberAddress> addresses, List<String> leftOut) {

  public MemberAddresses {
    addresses = List.copyOf(addresses);
    leftOut = List.copyOf(leftOut);
  }
}
