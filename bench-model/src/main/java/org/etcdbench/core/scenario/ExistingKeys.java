package org.etcdbench.core.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Objects;
import org.etcdbench.core.util.RangeEnd;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * Keys of an existing cluster that every request of a test reads, whether or not they exist.
 *
 * @param key the only key, the first key of a range, or a prefix; only a prefix may be empty
 * @param end the exclusive end of a range; null for one key or a prefix
 * @param prefix whether all keys that start with {@code key} are read
 */
public record ExistingKeys(String key, @Nullable String end, boolean prefix) {

  public ExistingKeys {
    Objects.requireNonNull(key, "key is null");
    Require.inRange(
        "the length of the key", key.getBytes(UTF_8).length, prefix ? 0 : 1, Data.MAX_KEY_BYTES);
    if (end != null) {
      Require.inRange("the length of the end", end.getBytes(UTF_8).length, 1, Data.MAX_KEY_BYTES);
    }
    if (end != null && prefix) {
      throw new IllegalArgumentException("a prefix cannot have an end");
    }
  }

  /** Whether this is a range or a prefix, and not one key. */
  public boolean several() {
    return prefix || end != null;
  }

  /** The key of a request. etcd refuses an empty one, and no key is lower than a zero byte. */
  public String from() {
    return key.isEmpty() ? "\0" : key;
  }

  /** The range end of a request: empty for one key, and a zero byte for no upper bound. */
  public byte[] rangeEnd() {
    if (!prefix) {
      return end == null ? new byte[0] : end.getBytes(UTF_8);
    }
    return RangeEnd.ofPrefix(key.getBytes(UTF_8));
  }

  /** The keys as results name them: {@code foo}, {@code a to b} or {@code /registry/*}. */
  public String label() {
    return Identifiers.of(this);
  }
}
