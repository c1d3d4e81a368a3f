package org.etcdbench.core.scenario;

import java.util.Collection;
import org.etcdbench.core.util.Require;

/**
 * The state of the members' database when a test starts.
 *
 * @param sizeBytes the size that etcd reports, including free space and the test's own keys
 * @param history revisions of each stored key that have not been compacted; 1 for no history
 * @param freePct the share of the size that is free pages, which a defragmentation recovers
 * @param valueSizeBytes of each stored value
 */
public record Database(long sizeBytes, int history, int freePct, int valueSizeBytes) {
  /** The default size of a stored value. */
  public static final int DEFAULT_VALUE_BYTES = 1024;

  /** Below this, etcd's own pages and a single transaction exceed the tolerance. */
  public static final long MIN_BYTES = 8L << 20;

  /** How far the size that is reached may be from the request, in percent. */
  public static final int TOLERANCE_PCT = 10;

  private static final long MAX_BYTES = 1L << 40;
  private static final int MAX_HISTORY = 10_000;
  private static final int MAX_FREE_PCT = 90;
  private static final int PERCENT = 100;

  public Database {
    require(
        sizeBytes >= MIN_BYTES && sizeBytes <= MAX_BYTES,
        "db-size must be 8MiB..1024GiB, got: " + ByteSizes.exact(sizeBytes));
    Require.inRange("db-history", history, 1, MAX_HISTORY);
    require(
        freePct >= 0 && freePct <= MAX_FREE_PCT,
        "db-free must be 0%.." + MAX_FREE_PCT + "%, got: " + freePct + "%");
    Require.inRange("db-value-size", valueSizeBytes, 0, Data.MAX_VALUE_BYTES);
    // the size is reached in steps of one key with all its revisions
    require(
        (double) history * valueSizeBytes * PERCENT / TOLERANCE_PCT * 2 <= sizeBytes,
        "one key with "
            + history
            + " revisions of "
            + ByteSizes.exact(valueSizeBytes)
            + " is more than 5% of db-size "
            + ByteSizes.exact(sizeBytes)
            + "; reduce db-history or db-value-size");
  }

  /** A database without history and free space. */
  public Database(long sizeBytes) {
    this(sizeBytes, 1, 0, DEFAULT_VALUE_BYTES);
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  /** Returns the total size of the free pages. */
  public long freeBytes() {
    return sizeBytes * freePct / PERCENT;
  }

  /** Whether a database of this size counts as the requested one. */
  public boolean accepts(long reachedBytes) {
    return Math.abs(reachedBytes - sizeBytes) * PERCENT <= sizeBytes * TOLERANCE_PCT;
  }

  /** Returns the database's part of a scenario ID, such as {@code d256MiB-h2-f10-s1024}. */
  public String id() {
    return "d"
        + ByteSizes.exact(sizeBytes)
        + "-h"
        + history
        + "-f"
        + freePct
        + "-s"
        + valueSizeBytes;
  }

  /** Returns the size and any settings that vary in {@code all}: {@code 1GiB, 25% free}. */
  public String labelAmong(Collection<Database> all) {
    StringBuilder label = new StringBuilder(ByteSizes.exact(sizeBytes));
    if (all.stream().anyMatch(other -> other.history != history)) {
      label.append(", history ").append(history);
    }
    if (all.stream().anyMatch(other -> other.freePct != freePct)) {
      label.append(", ").append(freePct).append("% free");
    }
    if (all.stream().anyMatch(other -> other.valueSizeBytes != valueSizeBytes)) {
      label.append(", values of ").append(ByteSizes.exact(valueSizeBytes));
    }
    return label.toString();
  }
}
