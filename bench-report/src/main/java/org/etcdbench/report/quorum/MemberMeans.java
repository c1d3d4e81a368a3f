package org.etcdbench.report.quorum;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.etcdbench.core.result.member.SlowMembers;

/**
 * The mean latency through each member of a cluster.
 *
 * @param ms by name; not empty
 */
public record MemberMeans(Map<String, Double> ms) {
  /** Above the best member's latency, this factor is notable if a disk or distance explains it. */
  private static final double EXPLAINED_FACTOR = 1.25;

  private static final double MARGIN_MS = 2;

  public MemberMeans {
    ms = Collections.unmodifiableMap(new TreeMap<>(ms));
  }

  /** The mean if each member gets the same share of the requests. */
  public double overAllMs() {
    return meanMs(any -> true);
  }

  /** The mean over some members; NaN if there are none. */
  public double meanMs(Predicate<String> members) {
    return ms.entrySet().stream()
        .filter(one -> members.test(one.getKey()))
        .mapToDouble(Map.Entry::getValue)
        .average()
        .orElse(Double.NaN);
  }

  public double slowestMs() {
    return Collections.max(ms.values());
  }

  /** The members that are much worse than the best one, sorted by name. */
  public List<String> muchWorse(SlowMembers slow) {
    double bestMs = Collections.min(ms.values());
    return ms.entrySet().stream()
        .filter(one -> standsOut(one.getValue(), bestMs, isExplained(one.getKey(), slow)))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean isExplained(String member, SlowMembers slow) {
    return slow.disks().contains(member) || slow.distant().contains(member);
  }

  private static boolean standsOut(double ms, double bestMs, boolean explained) {
    return explained
        ? ms > EXPLAINED_FACTOR * bestMs + MARGIN_MS
        : SlowMembers.standsOut(ms, bestMs);
  }
}
