package org.etcdbench.core.scenario;

import java.util.List;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * The watch settings of a load. Each watcher receives an event for every write of the keys that it
 * watches.
 *
 * @param watchers number of watchers; 0 for an unwatched baseline
 * @param prevKv whether events include the previous value, as the Kubernetes API server requests
 * @param rewatch the phase at whose start all watchers reconnect and resume; null for none
 * @param watcher the watcher that an event row describes; null in request rows
 * @param apiServers the simulated Kubernetes API servers; null for none
 * @param keyWatches the settings of watchers on single keys; null if each watches all keys
 */
public record Watching(
    int watchers,
    boolean prevKv,
    @Nullable String rewatch,
    @Nullable Watcher watcher,
    @Nullable ApiServers apiServers,
    @Nullable KeyWatches keyWatches) {
  /** The largest number of watchers. */
  public static final int MAX_WATCHERS = 100_000;

  /** Minimum size of a watched value, which holds its write's index, due time and send time. */
  public static final int LEAST_VALUE_BYTES = 3 * Long.BYTES;

  public Watching {
    Require.inRange("watchers", watchers, 0, MAX_WATCHERS);
    if (keyWatches != null && keyWatches.streams() > watchers) {
      throw new IllegalArgumentException(
          "watchers must be at least watch-streams, got: "
              + watchers
              + " with watch-streams "
              + keyWatches.streams());
    }
  }

  /** Returns settings for watchers that stay connected and receive only new values. */
  public static Watching by(int watchers) {
    return new Watching(watchers, false, null, null, null, null);
  }

  /**
   * Returns the watchers whose events get a row. The number of watchers can differ between keys.
   */
  public List<Watcher> rows() {
    return keyWatches == null ? Watcher.among(watchers) : List.of(Watcher.EVERY, Watcher.LAST);
  }

  Watching of(Watcher one) {
    return new Watching(watchers, prevKv, rewatch, one, apiServers, keyWatches);
  }
}
