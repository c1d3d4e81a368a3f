package org.etcdbench.core.load.watch;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.etcdbench.core.workload.Workload;

/** Assigns a key to each watcher, and numbers the watchers of each key from 0. Immutable. */
final class Audiences {
  private final Workload load;
  private final int[] seats;
  private final Map<ByteBuffer, Integer> sizes = new HashMap<>();

  Audiences(int watchers, Workload load) {
    this.load = load;
    this.seats = new int[watchers];
    for (int watcher = 0; watcher < watchers; watcher++) {
      seats[watcher] = sizes.merge(ByteBuffer.wrap(key(watcher)), 1, Integer::sum) - 1;
    }
  }

  byte[] key(int watcher) {
    return load.keyOf(watcher);
  }

  int keyBytes() {
    return load.keys().lengthBytes();
  }

  /** The number of a watcher among those of its key. */
  int seat(int watcher) {
    return seats[watcher];
  }

  /** How many watchers a key has. */
  int size(byte[] key) {
    return sizes.getOrDefault(ByteBuffer.wrap(key), 0);
  }

  /** The most watchers of any key. */
  int largest() {
    return Collections.max(sizes.values());
  }
}
