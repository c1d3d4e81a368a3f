package org.etcdbench.core.observe;

import java.time.Instant;
import org.etcdbench.core.util.Units;

/**
 * The last observed headroom of the database that is closest to its quota.
 *
 * @param sizeBytes the database size, excluding recent writes not yet committed to disk
 * @param stopAtBytes the size at which the load must stop
 * @param askedNs the monotonic time of the status request
 * @param askedAt the wall-clock time of the status request
 */
public record Room(String member, long sizeBytes, long stopAtBytes, long askedNs, Instant askedAt) {

  /** The remaining headroom; 0 if the limit is already reached. */
  public long freeBytes() {
    return Math.max(0, stopAtBytes - sizeBytes);
  }

  /** Describes the observed size and the limit, as the start of a sentence. */
  public String describe() {
    return "the database of "
        + member
        + " was "
        + Units.bytes(sizeBytes)
        + " at "
        + askedAt
        + "; the load stops at "
        + Units.bytes(stopAtBytes)
        + " to stay below the quota";
  }
}
