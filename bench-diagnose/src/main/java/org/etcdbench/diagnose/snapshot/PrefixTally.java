package org.etcdbench.diagnose.snapshot;

import java.util.Objects;
import org.etcdbench.core.util.KeyGroups;
import org.etcdbench.diagnose.rules.Snapshot;
import org.jspecify.annotations.Nullable;

/** Counts the revisions of one group of keys. Not thread-safe. */
final class PrefixTally {
  private final String path;
  private Snapshot.Contents contents = Snapshot.Contents.NONE;

  /** Known from the first key. */
  private @Nullable String fullPath;

  PrefixTally(String path) {
    this.path = path;
  }

  void add(byte[] key, boolean live, int bytes) {
    if (fullPath == null) {
      fullPath = KeyGroups.reveal(path, KeyText.of(key));
    }
    contents =
        contents.plus(
            live ? new Snapshot.Contents(1, bytes, 0, 0) : new Snapshot.Contents(0, 0, 1, bytes));
  }

  void merge(PrefixTally other) {
    contents = contents.plus(other.contents);
  }

  Snapshot.Prefix prefix() {
    return new Snapshot.Prefix(
        new Snapshot.Name(Objects.requireNonNullElse(fullPath, path), path), contents);
  }
}
