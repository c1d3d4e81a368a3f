package org.etcdbench.core.scenario;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Computes etcd's minimum lease TTL, to which shorter TTLs are raised. It is 1.5 election timeouts,
 * so that a lease survives the loss of the leader.
 */
public final class ShortestLease {
  private static final Pattern MILLIS = Pattern.compile("[1-9]\\d{0,8}");
  private static final long DEFAULT_ELECTION_MS = 1000;
  private static final long DEFAULT_HEARTBEAT_MS = 100;

  private ShortestLease() {}

  /** Returns the minimum TTL for members started with the given arguments. */
  public static Duration of(List<String> etcdArgs) {
    EtcdArgs args = new EtcdArgs(etcdArgs);
    long heartbeatMs = millis(args, "heartbeat-interval", DEFAULT_HEARTBEAT_MS);
    // Round as etcd does: down to whole heartbeats, then up to whole seconds.
    long ticks = 3 * (millis(args, "election-timeout", DEFAULT_ELECTION_MS) / heartbeatMs) / 2;
    return Duration.ofSeconds((ticks * heartbeatMs + 999) / 1000);
  }

  /** Reads a millisecond option, leaving malformed values for etcd to reject. */
  private static long millis(EtcdArgs args, String name, long otherwise) {
    return args.last(name)
        .filter(text -> MILLIS.matcher(text).matches())
        .map(Long::parseLong)
        .orElse(otherwise);
  }
}
