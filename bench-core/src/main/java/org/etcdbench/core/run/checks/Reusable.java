package org.etcdbench.core.run.checks;

import java.util.List;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MemberStatus;

/** Decides whether a managed cluster can be reused for another run. */
public final class Reusable {
  /** Above this share of the quota, earlier data could make the next test run out of space. */
  private static final int FULL_PCT = 50;

  private Reusable() {}

  /**
   * Whether a run left the cluster fit for reuse: no invalidating findings or alarms, no failed
   * requests that might still be applied, and enough free space.
   */
  public static boolean after(
      ClusterSnapshot after, List<Finding> findings, List<IterationResult> iterations) {
    return findings.stream().noneMatch(Finding::invalidates)
        && iterations.stream().allMatch(iteration -> iteration.errors() == 0)
        && after.raised().isEmpty()
        && !after.members().isEmpty()
        && after.members().stream().allMatch(Reusable::hasRoom);
  }

  private static boolean hasRoom(MemberStatus member) {
    return member.answered()
        && member
            .quota()
            .map(quota -> member.dbSizeBytes() < QuotaLimits.shareBytes(quota, FULL_PCT))
            .orElse(true);
  }
}
