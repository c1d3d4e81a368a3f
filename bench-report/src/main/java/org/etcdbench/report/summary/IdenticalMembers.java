package org.etcdbench.report.summary;

import java.util.List;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.quorum.Explanation;
import org.etcdbench.report.quorum.MeasuredWrites;
import org.etcdbench.report.util.Results;

/**
 * Local members that were not made unequal. None of them has a slower disk than another, although
 * their sync times can say so: on a busy disk, the followers' syncs queue behind the leader's.
 */
public final class IdenticalMembers {

  private static final SlowMembers NONE = new SlowMembers(Set.of(), Set.of());

  private IdenticalMembers() {}

  /** Whether the result has such members. */
  public static boolean in(BenchResult result) {
    return Results.isLocal(result) && result.environment().whatIf() == null;
  }

  /** The explanation of a comparison, which calls no such member slow. */
  public static Explanation explanation(List<BenchResult> results, Comparison comparison) {
    Explanation all = Explanation.of(comparison);
    if (!results.stream().allMatch(IdenticalMembers::in)) {
      return all;
    }
    return new Explanation(
        all.sizes().stream()
            .map(
                size ->
                    new Explanation.Size(
                        new MeasuredWrites(size.test().row(), size.test().runs(), NONE),
                        size.split(),
                        size.earlier()))
            .toList(),
        List.of());
  }
}
