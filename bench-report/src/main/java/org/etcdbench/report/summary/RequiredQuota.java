package org.etcdbench.report.summary;

import java.util.Optional;

/** Recommends a database quota, because managed members have a larger one than etcd's default. */
public final class RequiredQuota {
  /** A database should stay below this share of its quota. */
  public static final double MAX_USED_PCT = 80;

  private static final long GIB = 1L << 30;

  /** {@code DefaultQuotaBytes} in etcd's {@code server/storage/quota.go}. */
  private static final long DEFAULT_GIB = 2;

  private RequiredQuota() {}

  /** The flag that a database of this size needs; empty if etcd's default is enough. */
  public static Optional<String> sentence(long databaseBytes) {
    long gib = (long) Math.ceil(100.0 * databaseBytes / MAX_USED_PCT / GIB);
    return gib <= DEFAULT_GIB
        ? Optional.empty()
        : Optional.of(
            "This needs --quota-backend-bytes="
                + gib * GIB
                + " ("
                + gib
                + " GiB) or more; etcd's default is "
                + DEFAULT_GIB
                + " GiB.");
  }
}
