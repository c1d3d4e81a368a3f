package org.etcdbench.core.run.internal.prefill;

import java.nio.charset.StandardCharsets;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.workload.Keys;
import org.etcdbench.core.workload.Values;
import org.etcdbench.core.workload.Workload;

/**
 * Numbered keys and their values.
 *
 * @param backlog whether they must be the last revisions of the database, one for each key
 */
public record KeySet(Keys keys, Values values, Data data, boolean backlog) {
  /** Returns the keys that a workload expects to exist. */
  static KeySet of(Workload workload) {
    return new KeySet(workload.keys(), workload.values(), workload.data(), false);
  }

  /** Keys that no request of a load uses. */
  public static KeySet of(String prefix, int digits, int valueSizeBytes, long count) {
    Data data = new Data(digits, valueSizeBytes, count, KeyOrder.SEQUENTIAL, 1, null, null, null);
    return new KeySet(new Keys(prefix, data), new Values(data), data, false);
  }

  public KeySet asBacklog() {
    return new KeySet(keys, values, data, true);
  }

  /** The mean size of a key with its value. */
  double pairBytes() {
    return keys.lengthBytes() + data.meanValueBytes();
  }

  double bytes() {
    return data.keySpace() * pairBytes();
  }

  byte[] value(long number) {
    byte[] value = values.newBuffer(number);
    values.write(number, value);
    return value;
  }

  /** Returns a cache key for this set. The last key identifies the radix of the key digits. */
  String describe() {
    return new String(keys.key(data.keySpace() - 1), StandardCharsets.UTF_8)
        + "*"
        + data.keySpace()
        + "="
        + data.valueSizes()
        + "@"
        + data.seed()
        + (backlog ? " backlog" : "");
  }
}
