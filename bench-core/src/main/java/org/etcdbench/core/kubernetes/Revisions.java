package org.etcdbench.core.kubernetes;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.etcdbench.core.driver.StorageClient;

/**
 * The last known revision of each key, as an API server has it in its cache. For several threads.
 */
final class Revisions {
  /** Strings hold single bytes in this charset, so they are compact keys for any bytes. */
  private static final Charset BYTES = StandardCharsets.ISO_8859_1;

  private final Map<String, Long> byKey = new ConcurrentHashMap<>();
  private final LongAdder writes = new LongAdder();
  private final LongAdder conflicts = new LongAdder();

  /** 0, as in etcd, for a key that is not known to exist. */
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
