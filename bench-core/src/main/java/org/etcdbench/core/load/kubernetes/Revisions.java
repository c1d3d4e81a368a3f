package org.etcdbench.core.load.kubernetes;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.etcdbench.core.driver.StorageClient;

/** The last known revision of each key, like an API server's cache. Thread-safe. */
final class Revisions {
  /** Latin-1 maps any bytes to a compact string with one byte per character. */
  private static final Charset BYTES = StandardCharsets.ISO_8859_1;

  private final Map<String, Long> byKey = new ConcurrentHashMap<>();
  private final LongAdder writes = new LongAdder();
  private final LongAdder conflicts = new LongAdder();

  /** Returns the key's revision, or 0, as in etcd, if the key is not known to exist. */
  long of(byte[] key) {
    return byKey.getOrDefault(new String(key, BYTES), 0L);
  }

  /** Responses can arrive out of order, so the newest revision wins. */
  void note(byte[] key, long revision) {
    if (revision == 0) {
      byKey.remove(new String(key, BYTES));
    } else {
      byKey.merge(new String(key, BYTES), revision, Math::max);
    }
  }

  void written(byte[] key, StorageClient.Written written) {
    note(key, written.revision());
    writes.increment();
    conflicts.add(written.conflicts());
  }

  void resetCounts() {
    writes.reset();
    conflicts.reset();
  }

  long writes() {
    return writes.sum();
  }

  long conflicts() {
    return conflicts.sum();
  }
}
