package org.etcdbench.diagnose.rules;

import java.util.Collections;
import java.util.Map;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.QuotaUse;
import org.jspecify.annotations.Nullable;

/** Judges database sizes, by the thresholds of etcd's alerts ({@code contrib/mixin}). */
public final class SpaceRules {
  /** Less free space than this is not worth a defragmentation. */
  private static final long NOTABLE_BYTES = 100L << 20;

  private final Source source;
  private final Conclusions found;

  public SpaceRules(Source source, Conclusions found) {
    this.source = source;
    this.found = found;
  }

  public void check(
      String member, long dbBytes, @Nullable Long inUseBytes, @Nullable Long quotaBytes) {
    QuotaUse use = new QuotaUse(dbBytes, inUseBytes, quotaBytes);
    if (quotaBytes != null) {
      found.quota(quotaBytes);
    } else if (use.impliesHigherQuota()) {
      found.missing(
          "the quota, which is above the default if no alarm is active",
          "Add a dump of /metrics, which states it.");
    }
    if (use.isNearQuota()) {
      String sentence = member + " has " + use.text() + ".";
      found.add(
          Problem.of(Fault.NEAR_QUOTA, source.on(member, Signal.QUOTA_SHARE, use.share(), sentence))
              .as(use.severity())
              .titled(use.title())
              .advising(use.advice()));
    }
    if (inUseBytes != null && isMostOf(dbBytes - inUseBytes, dbBytes)) {
      found.add(
          Problem.of(
              Fault.FRAGMENTED,
              source.on(
                  member,
                  Signal.IN_USE_BYTES,
                  inUseBytes.doubleValue(),
                  "%s uses %s of its %s."
                      .formatted(
                          member, Units.decimalBytes(inUseBytes), Units.decimalBytes(dbBytes)))));
    }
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
          Problem.of(
              Fault.UNEQUAL_SIZES,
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
      found.sizes(
          "The databases have %s to %s. Such differences are normal fragmentation, because each member reuses its own free pages."
              .formatted(Units.decimalBytes(small), Units.decimalBytes(most.getValue())));
    }
  }
}
