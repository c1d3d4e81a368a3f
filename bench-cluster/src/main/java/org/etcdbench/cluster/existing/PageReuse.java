package org.etcdbench.cluster.existing;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.util.Words;

/**
 * The members whose database files have no room to grow, but whose free pages can take all runs. A
 * file keeps its peak size until it is defragmented.
 *
 * @param writeBytes the most that all runs write; empty if they have no bound
 * @param fileLimits the size that each such file must not exceed, by member name
 */
record PageReuse(OptionalLong writeBytes, Map<String, Long> fileLimits) {

  PageReuse {
    fileLimits = Map.copyOf(fileLimits);
  }

  /**
   * Decides before the first run, so that later runs cannot each raise the limits.
   *
   * @param growthBytes the room that a file needs if its free pages are not counted
   */
  static PageReuse of(ClusterSnapshot cluster, long growthBytes, OptionalLong writeBytes) {
    Map<String, Long> limits = new HashMap<>();
    for (MemberStatus member : cluster.answered()) {
      long usual = QuotaLimits.shareBytes(member.quota().orElse(0L), QuotaLimits.START_PCT);
      long reusable = QuotaLimits.reusableBytes(member);
      if (growthBytes > usual - member.dbSizeBytes()
          && reusable > 0
          && writeBytes.orElse(Long.MAX_VALUE) <= reusable) {
        limits.put(member.name(), Math.max(usual, member.dbSizeBytes()));
      }
    }
    return new PageReuse(writeBytes, limits);
  }

  /** Whether the runs rely on the member's free pages, and its file is still within its limit. */
  boolean covers(MemberStatus member) {
    return fileLimits.containsKey(member.name())
        && !outgrew(member)
        && QuotaLimits.reusableBytes(member) > 0;
  }

  boolean outgrew(MemberStatus member) {
    return member.dbSizeBytes() > fileLimits.getOrDefault(member.name(), Long.MAX_VALUE);
  }

  /** Tells the user of the stricter limit; empty if no member has it. */
  Optional<String> notice() {
    return fileLimits.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the writes must fit into the free pages of "
                + Words.list(fileLimits.keySet().stream().sorted().toList())
                + ", so the load stops if a database file above "
                + QuotaLimits.START_PCT
                + "% of its quota grows");
  }
}
