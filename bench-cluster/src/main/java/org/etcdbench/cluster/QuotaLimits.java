package org.etcdbench.cluster;

import java.util.Set;
import org.etcdbench.core.result.MemberStatus;

/** Limits on how much of an existing cluster's database quota a run may use. */
public final class QuotaLimits {
  /**
   * A run does not start if a database exceeds this percentage of its quota, unless the run fits
   * into its {@linkplain #reusableBytes free pages}. By default a load also stops here, because
   * deleting its keys frees no space.
   */
  public static final int START_PCT = 80;

  /** No load fills a database further than this percentage of its quota, whatever is allowed. */
  public static final int MAX_PCT = 95;

  /** Advice to show when the quota is unknown. */
  public static final String HOW_TO_STATE =
      "set --metrics-urls if the members serve metrics on another port, or specify the quota"
          + " with --quota";

  private static final long PERCENT = 100;

  /** etcd's default {@code --quota-backend-bytes}. */
  private static final long DEFAULT_QUOTA_BYTES = 2L << 30;

  /** Enough for {@code run quick}, and half of the smallest quota in etcd's documentation. */
  private static final long MIN_BLIND_GROWTH_BYTES = 8L << 20;

  private QuotaLimits() {}

  /** The percentage of its quota to which a load may fill a database. */
  public static int stopPct(Set<Allowance> allowed) {
    return allowed.contains(Allowance.GROWTH) ? MAX_PCT : START_PCT;
  }

  /** Returns a percentage of the quota, in bytes. */
  public static long shareBytes(long quotaBytes, int pct) {
    return quotaBytes / PERCENT * pct;
  }

  /**
   * How much a run may write into the free pages of a database file. Half of them are left for
   * other clients, and because a large value needs adjacent pages.
   *
   * @return 0 if the quota or the size in use is unknown, or the database is full
   */
  public static long reusableBytes(MemberStatus member) {
    long quota = member.quota().orElse(0L);
    long inUse = member.dbSizeInUseBytes();
    // etcd compares the file's size with the quota, however many of its pages are free
    if (inUse == 0 || member.dbSizeBytes() > shareBytes(quota, MAX_PCT)) {
      return 0;
    }
    return Math.max(0, Math.min(member.freeBytes() / 2, shareBytes(quota, START_PCT) - inUse));
  }

  /**
   * The size up to which a database may grow when its quota is unknown: by 8 MiB or 5%, whichever
   * is more, but not close to etcd's default quota.
   */
  public static long limitWithoutQuota(long sizeBytes) {
    long limit = sizeBytes + Math.max(MIN_BLIND_GROWTH_BYTES, shareBytes(sizeBytes, 100 - MAX_PCT));
    return sizeBytes > DEFAULT_QUOTA_BYTES
        ? limit
        : Math.max(sizeBytes, Math.min(limit, shareBytes(DEFAULT_QUOTA_BYTES, MAX_PCT)));
  }
}
