package org.etcdbench.core.result.member;

import java.util.Objects;

/**
 * The result of a health check. A member is healthy if it serves a linearizable read, which
 * requires a leader and quorum, and the cluster has no active alarm.
 *
 * @param endpoint the client URL that was queried
 * @param tookNs duration of the read, even if it failed
 * @param error why the member is unhealthy; otherwise empty
 */
public record MemberHealth(String endpoint, boolean healthy, long tookNs, String error) {

  public MemberHealth {
    Objects.requireNonNull(endpoint, "endpoint is null");
    if (healthy != error.isEmpty()) {
      throw new IllegalArgumentException(
          "error must be empty if and only if the member is healthy, got: '" + error + "'");
    }
  }
}
