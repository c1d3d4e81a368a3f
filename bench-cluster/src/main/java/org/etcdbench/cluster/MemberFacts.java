package org.etcdbench.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.etcdbench.cluster.grpc.Endpoint;

/** Supplies member details that etcd's API lacks, for example from metrics. */
@FunctionalInterface
public interface MemberFacts {
  /** Supplies no details for any member. */
  MemberFacts NONE = member -> Optional.empty();

  /** Returns the member's details, or empty if they are unavailable. */
  Optional<Facts> of(Endpoint member) throws InterruptedException;

  /**
   * The details that one member reports.
   *
   * @param quotaBytes the database quota; empty if not reported
   * @param peers its links to the other members, by hexadecimal member ID
   */
  record Facts(OptionalLong quotaBytes, Map<String, Peer> peers) {
    public Facts {
      peers = Map.copyOf(peers);
    }
  }

  /**
   * A member's link to a peer.
   *
   * @param active whether the member considers it connected
   * @param receivedBytes the raft messages from that peer since the member's start
   */
  record Peer(boolean active, double receivedBytes) {}
}
