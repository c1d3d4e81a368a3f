package org.etcdbench.diagnose.capture;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.etcdbench.diagnose.capture.KeyChange.Kind;

/** Sets of keys for tests. */
final class Sets {
  private Sets() {}

  /** Creates a set with no changes. */
  static KeySet of(String path, int keys) {
    KeySet set = new KeySet(path);
    for (int i = 0; i < keys; i++) {
      set.addKey((path + "/" + (100_000 + i)).getBytes(StandardCharsets.UTF_8));
    }
    return set;
  }

  /** Creates a set with the given changes and value size. */
  static KeySet of(String path, int keys, int created, int updated, int deleted, int valueBytes) {
    KeySet set = of(path, keys);
    change(set, Kind.CREATED, created, valueBytes);
    change(set, Kind.UPDATED, updated, valueBytes);
    change(set, Kind.DELETED, deleted, 0);
    set.addValueSizes(Collections.nCopies(Math.min(keys, KeySample.SIZE), valueBytes));
    return set;
  }

  private static void change(KeySet set, Kind kind, int times, int valueBytes) {
    for (int i = 0; i < times; i++) {
      set.changed(new byte[20], new KeyChange(kind, valueBytes, false));
    }
  }
}
