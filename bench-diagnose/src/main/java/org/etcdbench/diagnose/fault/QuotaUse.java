package org.etcdbench.diagnose.fault;

import java.util.List;
import java.util.Objects;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/**
 * Compares a database with its quota, by the thresholds of etcd's alerts ({@code contrib/mixin}).
 * The severity, title and advice apply if it {@link #isNearQuota}.
 *
 * @param inUseBytes null if unknown
 * @param quotaBytes null if unknown, in which case etcd's default is assumed
 */
public record QuotaUse(long dbBytes, @Nullable Long inUseBytes, @Nullable Long quotaBytes) {
  public static final long DEFAULT_QUOTA_BYTES = 2L << 30;
  public static final double CRITICAL_SHARE = 0.95;
  private static final double WARNING_SHARE = 0.8;

  /**
   * A database that is full exceeds its quota by its last writes. A larger one has a higher quota.
   */
  private static final double FULL_SHARE = 1.01;

  private static final String FILLED =
      "The data in use fills it, so a defragmentation alone frees too little. If the history is already compacted, raise --quota-backend-bytes or delete keys. Then compact, and defragment one member at a time.";

  /** Converts a quota, which is off if it is negative, and unknown if it is 0. */
  public static @Nullable Long quota(long bytes) {
    return bytes == 0 ? null : Long.valueOf(bytes < 0 ? Long.MAX_VALUE : bytes);
  }

  public double share() {
    return (double) dbBytes / limitBytes();
  }

  /**
   * Whether the quota is unknown, and the database so large that the default would be a problem.
   */
  public boolean needsQuota() {
    return quotaBytes == null && share() > WARNING_SHARE;
  }

  /** Whether the quota is unknown, and the database too large for it to be the default. */
  public boolean impliesHigherQuota() {
    return quotaBytes == null && share() > FULL_SHARE;
  }

  public boolean isNearQuota() {
    return share() > WARNING_SHARE && !impliesHigherQuota();
  }

  /** An unknown quota is never a reason for a critical problem. */
  public Severity severity() {
    return quotaBytes != null && share() > CRITICAL_SHARE
        ? Severity.CRITICAL
        : Fault.NEAR_QUOTA.severity();
  }

  public String title() {
    return quotaBytes != null && share() >= 1
        ? "a database exceeds its quota"
        : Fault.NEAR_QUOTA.title();
  }

  public String advice() {
    boolean filled = inUseBytes != null && inUseBytes > WARNING_SHARE * limitBytes();
    return filled ? FILLED : Fault.NEAR_QUOTA.advice(List.of());
  }

  /** The size with its share of the quota, in words. */
  public String text() {
    return "%s, which is %s of %s quota of %s"
        .formatted(
            Units.decimalBytes(dbBytes),
            Units.percent(100.0 * dbBytes / limitBytes(), 0),
            quotaBytes == null ? "the default" : "its",
            Units.decimalBytes(limitBytes()));
  }

  private long limitBytes() {
    return Objects.requireNonNullElse(quotaBytes, DEFAULT_QUOTA_BYTES);
  }
}
