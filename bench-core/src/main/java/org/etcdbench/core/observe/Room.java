package org.etcdbench.core.observe;

import java.time.Instant;
import org.etcdbench.core.util.Units;

/**
 * The last observed headroom of the database that is closest to its quota.
 *
 * @param sizeBytes the database size, excluding recent writes not yet committed to disk
 * @param askedNs the monotonic time of the status request
 * @param askedAt the wall-clock time of the status request
 */
public record Room(String member, long sizeBytes, SizeLimit limit, long askedNs, Instant askedAt) {

  boolean reachedLimit() {
    return sizeBytes >= limit.stopAtBytes();
  }

  /** The room for writes that the size does not show yet. */
  public long freeBytes() {
    return limit.freeBytes(sizeBytes);
  }

  /** Describes the observed size and the limit, as the start of a sentence. */
  public String describe() {
    return "the database of "
        + member
        + " was "
        + Units.bytes(sizeBytes)
        + " at "
        + askedAt
        + "; the load stops "
        + (limit.reliesOnFreePages()
            ? "if the file grows beyond "
                + Units.bytes(limit.stopAtBytes())
                + " instead of using its free pages,"
            : "at " + Units.bytes(limit.stopAtBytes()))
        + " to stay below the quota";
  }
}
