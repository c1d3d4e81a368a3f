package org.etcdbench.cluster;

import java.util.List;
import java.util.OptionalLong;
import org.etcdbench.core.result.MemberStatus;

/**
 * How much a cluster stores, as far as its members tell without reading a key.
 *
 * @param inUseBytes of the largest database, which no response can exceed
 * @param keys the number of all keys; empty without metrics
 */
public record StoreSize(long inUseBytes, OptionalLong keys) {
  /** A member walks this many keys in about 25 ms, during which it applies no write. */
  public static final long MAX_WALKED_KEYS = 100_000;

  /** Holds about as many keys of 300 bytes. */
  public static final long MAX_WALKED_BYTES = 32L << 20;

  /** Takes the size from the members that responded. */
  public static StoreSize of(List<MemberStatus> statuses, OptionalLong keys) {
    return new StoreSize(
        statuses.stream()
            // etcd 3.3 reports only the size of the file
            .mapToLong(
                one -> one.dbSizeInUseBytes() > 0 ? one.dbSizeInUseBytes() : one.dbSizeBytes())
            .max()
            .orElse(0),
        keys);
  }

  /** Whether a read of any range is too short to stall other clients. */
  public boolean isQuickToWalk() {
    return keys.isPresent() ? keys.getAsLong() <= MAX_WALKED_KEYS : inUseBytes <= MAX_WALKED_BYTES;
  }
}
