package org.etcdbench.report.scaleout;

import java.util.List;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.SlowMembers;

/**
 * Tells how much any member resembles the slow members of a measured cluster. It goes by timings,
 * because a member whose disk was replaced keeps its name.
 *
 * @param fastMs the longest time that a member needs to acknowledge a write, without being slow
 * @param slowMs the shortest such time of a slow member; infinite if there is none
 */
record Slowness(double fastMs, double slowMs) {
  static Slowness in(Quorum measured) {
    SlowMembers slow = SlowMembers.in(List.of(measured));
    double fastMs =
        measured.inOrder().stream()
            .filter(one -> !slow.includes(one))
            .mapToDouble(MemberTiming::acknowledgementMs)
            .max()
            .orElse(0);
    double slowMs =
        measured.inOrder().stream()
            .mapToDouble(MemberTiming::acknowledgementMs)
            .filter(ms -> ms > fastMs)
            .min()
            .orElse(Double.POSITIVE_INFINITY);
    return new Slowness(fastMs, slowMs);
  }

  /** From 0 for a member like the fast ones to 1 for one like the slow ones. */
  double of(MemberTiming member) {
    return Math.min(1, Math.max(0, (member.acknowledgementMs() - fastMs) / (slowMs - fastMs)));
  }
}
