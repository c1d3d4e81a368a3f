package org.etcdbench.core.scenario;

import org.jspecify.annotations.Nullable;

/**
 * Watchers of a load, each of which is told of all its writes.
 *
 * @param watchers how many; 0 for a load that is compared with watched ones
 * @param prevKv whether events carry the value before, too, as the Kubernetes API server asks
 * @param rewatch the phase at whose beginning all connect anew and go on where they were; null for
 *     none
 * @param watcher whose events a row has; null in rows of requests
 * @param apiServers the Kubernetes API servers that the load imitates; null for none
 */
public record Watching(
    int watchers,
    boolean prevKv,
    @Nullable String rewatch,
    @Nullable Watcher watcher,
    @Nullable ApiServers apiServers) {
  /** The largest number of watchers. */
  public static final int MAX_WATCHERS = 100_000;

  /** What a watched value must hold: the number of its write, and when that was due and sent. */
  public static final int LEAST_VALUE_BYTES = 3 * Long.BYTES;

  public Watching {
    if (watchers < 0 || watchers > MAX_WATCHERS) {
      throw new IllegalArgumentException(
          "watchers must be 0.." + MAX_WATCHERS + ", got: " + watchers);
    }
  }

  /** Without API servers. */
  public Watching(
      int watchers, boolean prevKv, @Nullable String rewatch, @Nullable Watcher watcher) {
    this(watchers, prevKv, rewatch, watcher, null);
  }

  /** So many that stay connected, and are told new values alone. */
  public static Watching by(int watchers) {
    return new Watching(watchers, false, null, null, null);
  }

  Watching of(Watcher one) {
    return new Watching(watchers, prevKv, rewatch, one, apiServers);
  }
}
