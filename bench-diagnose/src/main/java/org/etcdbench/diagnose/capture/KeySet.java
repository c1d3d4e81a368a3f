package org.etcdbench.diagnose.capture;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.KeyGroups;

/** Statistics for keys with a common prefix. Not thread-safe. */
final class KeySet {
  private final String path;
  private final KeySample sample = new KeySample();
  private final List<Integer> valueBytes = new ArrayList<>();
  private long listed;
  private long keyBytes;
  private long created;
  private long updated;
  private long deleted;
  private long leased;
  private long changedKeyBytes;
  private long writtenBytes;

  KeySet(String path) {
    this.path = path;
  }

  /** Creates the sets of one capture. */
  static KeyGroups<KeySet> groups() {
    return new KeyGroups<>(KeySet::new, KeySet::add, false);
  }

  /** The common prefix, anonymized for display. */
  String path() {
    return path;
  }

  /** Records an existing key. */
  void addKey(byte[] key) {
    listed++;
    keyBytes += sizeOf(key);
    sample.offer(key);
  }

  void changed(byte[] key, KeyChange change) {
    changedKeyBytes += sizeOf(key);
    switch (change.kind()) {
      case CREATED -> created++;
      case UPDATED -> updated++;
      case DELETED -> deleted++;
    }
    writtenBytes += change.valueBytes();
    leased += change.leased() ? 1 : 0;
  }

  /** Excludes the prefix of an etcd-bench run, because a replay adds its own. */
  private int sizeOf(byte[] key) {
    int from = key.length;
    while (path.startsWith(KeyGroups.BENCH_PATH) && from > 0 && key[from - 1] != '/') {
      from--;
    }
    return from == 0 || from == key.length ? key.length : key.length - from;
  }

  /** Records the sizes of sampled values. */
  void addValueSizes(List<Integer> sizesBytes) {
    valueBytes.addAll(sizesBytes);
  }

  /** Merges another set into this one. */
  void add(KeySet other) {
    sample.add(other.sample);
    valueBytes.addAll(other.valueBytes);
    listed += other.listed;
    keyBytes += other.keyBytes;
    created += other.created;
    updated += other.updated;
    deleted += other.deleted;
    leased += other.leased;
    changedKeyBytes += other.changedKeyBytes;
    writtenBytes += other.writtenBytes;
  }

  /** Sample keys for estimating value sizes. */
  List<byte[]> sample() {
    return sample.keys();
  }

  long keys() {
    return Math.max(0, listed + created - deleted);
  }

  /** The number of writes that created a key. */
  long created() {
    return created;
  }

  /** The number of writes to existing keys. */
  long updated() {
    return updated;
  }

  long deleted() {
    return deleted;
  }

  long changes() {
    return written() + deleted;
  }

  long written() {
    return created + updated;
  }

  long leased() {
    return leased;
  }

  /** The total size of the written values. */
  long writtenBytes() {
    return writtenBytes;
  }

  double keySizeBytes() {
    return listed > 0
        ? (double) keyBytes / listed
        : (double) changedKeyBytes / Math.max(1, changes());
  }

  /** The sizes of sampled values; empty if none was read. */
  Optional<ValueSizes> sampled() {
    return valueBytes.isEmpty() ? Optional.empty() : Optional.of(ValueSizes.of(valueBytes));
  }
}
