package org.etcdbench.core.coordination;

import java.time.Duration;
import org.etcdbench.core.time.Time;

/**
 * State shared by all connections of a {@link CoordinatedDriver}.
 *
 * @param ttl the lease TTL, in whole seconds
 * @param membersGoOn whether the cluster outlives the load, so that leases must be revoked
 */
record Terms(
    Duration ttl,
    boolean membersGoOn,
    Turns turns,
    BrokenPromises broken,
    Farewell farewell,
    Time time) {

  Terms(Duration ttl, boolean membersGoOn, BrokenPromises broken, Time time) {
    this(ttl, membersGoOn, new Turns(time, broken), broken, new Farewell(time), time);
  }

  long ttlSeconds() {
    return ttl.toSeconds();
  }
}
