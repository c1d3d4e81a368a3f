package org.etcdbench.cluster;

import java.util.Objects;

/**
 * The cluster's leader and Raft term.
 *
 * @param leader the leader's name
 * @param term unchanged as long as no election takes place
 */
public record Leadership(String leader, long term) {
  public Leadership {
    Objects.requireNonNull(leader, "leader is null");
  }

  @Override
  public String toString() {
    return leader + " (term " + term + ")";
  }
}
