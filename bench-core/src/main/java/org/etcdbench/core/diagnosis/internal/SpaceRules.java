package org.etcdbench.core.diagnosis.internal;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.internal.Units;
import org.jspecify.annotations.Nullable;

/** Judges database sizes, by the thresholds of etcd's alerts ({@code contrib/mixin}). */
public final class SpaceRules {
  static final long DEFAULT_QUOTA_BYTES = 2L << 30;
  private static final double WARNING_SHARE = 0.8;
  static final double CRITICAL_SHARE = 0.95;

  /**
   * A database that is full exceeds its quota by its last writes. A larger one has a higher quota.
   */
  private static final double FULL_SHARE = 1.01;

  /** Less free space than this is not worth a defragmentation. */
  private static final long NOTABLE_BYTES = 100L << 20;

  private static final String FILLED =
      "The data in use fills it, so a defragmentation alone frees too little. If the history is already compacted, raise --quota-backend-bytes or delete keys. Then compact, and defragment one member at a time.";

  private final Source source;
  private final Conclusions found;

  public SpaceRules(Source source, Conclusions found) {
    this.source = source;
    this.found = found;
  }

  public void check(
      String member, long dbBytes, @Nullable Long inUseBytes, @Nullable Long quotaBytes) {
    if (quotaBytes != null) {
      found.quota(quotaBytes);
    } else if (dbBytes > FULL_SHARE * DEFAULT_QUOTA_BYTES) {
      found.missing(
          "the quota, which is above the default if no alarm is active",
          "Add a dump of /metrics, which states it.");
    }
    nearQuota(source, member, dbBytes, inUseBytes, quotaBytes).ifPresent(found::add);
    if (inUseBytes != null && isMostOf(dbBytes - inUseBytes, dbBytes)) {
      found.add(
          Fault.FRAGMENTED.shownBy(
              source.on(
                  member,
                  Signal.IN_USE_BYTES,
                  inUseBytes.doubleValue(),
                  "%s uses %s of its %s."
                      .formatted(
                          member, Units.decimalBytes(inUseBytes), Units.decimalBytes(dbBytes)))));
    }
  }

  /**
   * Compares a database with its quota. An unknown quota is never a reason for a critical problem.
   */
  public static Optional<Problem> nearQuota(
      Source source,
      String member,
      long dbBytes,
      @Nullable Long inUseBytes,
      @Nullable Long quotaBytes) {
    long quota = Objects.requireNonNullElse(quotaBytes, DEFAULT_QUOTA_BYTES);
    double share = (double) dbBytes / quota;
    if (share <= WARNING_SHARE || (quotaBytes == null && share > FULL_SHARE)) {
      return Optional.empty();
    }
    String sentence = member + " has " + usage(dbBytes, quotaBytes) + ".";
    Problem problem =
        Fault.NEAR_QUOTA.shownBy(source.on(member, Signal.QUOTA_SHARE, share, sentence));
    if (quotaBytes != null && share > CRITICAL_SHARE) {
      problem =
          problem
              .as(Severity.CRITICAL)
              .titled(share >= 1 ? "a database exceeds its quota" : problem.title());
    }
    boolean filled = inUseBytes != null && inUseBytes > WARNING_SHARE * quota;
    return Optional.of(filled ? problem.advising(FILLED) : problem);
  }

  /** A size with its share of the quota, in words. */
  public static String usage(long dbBytes, @Nullable Long quotaBytes) {
    long quota = Objects.requireNonNullElse(quotaBytes, DEFAULT_QUOTA_BYTES);
    return "%s, which is %s of %s quota of %s"
        .formatted(
            Units.decimalBytes(dbBytes),
            Units.percent(100.0 * dbBytes / quota, 0),
            quotaBytes == null ? "the default" : "its",
            Units.decimalBytes(quota));
  }

  /** Whether a database is so large that the default quota would be a problem. */
  public static boolean needsQuota(long dbBytes) {
    return dbBytes > WARNING_SHARE * DEFAULT_QUOTA_BYTES;
  }

  /** Whether a part is over half of a database, and large enough to be worth recovering. */
  public static boolean isMostOf(long partBytes, long dbBytes) {
    return 2 * partBytes > dbBytes && partBytes > NOTABLE_BYTES;
  }

  /** Whether two sizes differ by more than normal fragmentation explains. */
  public static boolean areUnequal(long smallBytes, long largeBytes) {
    long extra = largeBytes - smallBytes;
    return (extra >= smallBytes && extra > NOTABLE_BYTES)
        || (extra >= 9 * smallBytes && extra > NOTABLE_BYTES / 10);
  }

  /** Compares the database sizes of several members, given by name. */
  public void compare(Map<String, Long> dbBytes) {
    if (dbBytes.size() < 2) {
      return;
    }
    Map.Entry<String, Long> most =
        Collections.max(dbBytes.entrySet(), Map.Entry.comparingByValue());
    Map.Entry<String, Long> least =
        Collections.min(dbBytes.entrySet(), Map.Entry.comparingByValue());
    long small = Math.max(1, least.getValue());
    if (areUnequal(small, most.getValue())) {
      found.add(
          Fault.UNEQUAL_SIZES.shownBy(
              source.on(
                  most.getKey(),
                  Signal.DB_BYTES,
                  most.getValue().doubleValue(),
                  "%s has %s, which is %s times the %s of %s."
                      .formatted(
                          most.getKey(),
                          Units.decimalBytes(most.getValue()),
                          Math.round((double) most.getValue() / small),
                          Units.decimalBytes(small),
                          least.getKey()))));
    } else if (!Units.decimalBytes(small).equals(Units.decimalBytes(most.getValue()))) {
      found.fact(
          "The databases have %s to %s. Such differences are normal fragmentation, because each member reuses its own free pages."
              .formatted(Units.decimalBytes(small), Units.decimalBytes(most.getValue())));
    }
  }
}
