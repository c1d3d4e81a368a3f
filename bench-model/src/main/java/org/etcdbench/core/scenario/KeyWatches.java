package org.etcdbench.core.scenario;

import org.etcdbench.core.util.Require;

/**
 * Watchers that each watch one key. The load draws a list of keys from its key space, in its key
 * order. Watcher {@code i} watches, and write {@code i} changes, entry {@code i} modulo {@code
 * keys}.
 *
 * @param keys the length of the list, in which a key can occur more than once
 * @param streams the number of watch streams, which share the load's connections
 */
public record KeyWatches(int keys, int streams) {
  public KeyWatches {
    Require.atLeast("watch-keys", keys, 1);
    Require.inRange("watch-streams", streams, 1, Watching.MAX_WATCHERS);
  }

  /** Returns the mean number of watchers that receive a write; an estimate for random keys. */
  public double eventsPerWrite(int watchers, long keySpace, KeyOrder order) {
    // the entries of the list that have the same key as the written one
    double entries =
        order == KeyOrder.SEQUENTIAL
            ? Math.max(1, (double) keys / keySpace)
            : 1 + (keys - 1.0) / keySpace;
    return entries * watchers / keys;
  }
}
