package org.etcdbench.core.load.coordination;

import java.time.Duration;
import org.etcdbench.core.time.Time;

/**
 * State shared by all connections of a {@link CoordinatedDriver}.
 *
 * @param ttl the lease TTL, in whole seconds
 * @param membersGoOn whether the cluster outlives the load, so that leases must be revoked
 */
record CoordinationContext(
    Duration ttl,
    boolean membersGoOn,
    LockContention contention,
    BrokenPromises broken,
    LeaseCleanup cleanup,
    Time time) {

  CoordinationContext(Duration ttl, boolean membersGoOn, BrokenPromises broken, Time time) {
    this(ttl, membersGoOn, new LockContention(time, broken), broken, new LeaseCleanup(time), time);
  }

  long ttlSeconds() {
    return ttl.toSeconds();
  }
}
