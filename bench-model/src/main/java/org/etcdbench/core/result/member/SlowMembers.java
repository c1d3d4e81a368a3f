package org.etcdbench.core.result.member;

import com.google.common.collect.Sets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The members that are much slower than the best of their cluster.
 *
 * @param disks the names of those with a slow disk
 * @param distant the names of those far from the leader
 */
public record SlowMembers(Set<String> disks, Set<String> distant) {
  public static final SlowMembers NONE = new SlowMembers(Set.of(), Set.of());

  /** A member is slow if it takes twice the time of the best, plus this much. */
  private static final double MARGIN_MS = 2;

  /** Round trips are differences of read times, which were up to 3.7 ms off on a busy machine. */
  private static final double ROUND_TRIP_MARGIN_MS = 4;

  public SlowMembers {
    disks = Collections.unmodifiableSet(new TreeSet<>(disks));
    distant = Collections.unmodifiableSet(new TreeSet<>(distant));
  }

  /** Returns whether a time exceeds twice the best time plus a margin. */
  public static boolean standsOut(double ms, double bestMs) {
    return standsOut(ms, bestMs, MARGIN_MS);
  }

  /** Returns whether a round trip is too long for members at one site. */
  public static boolean isFar(double roundTripMs) {
    return standsOut(roundTripMs, 0, ROUND_TRIP_MARGIN_MS);
  }

  private static boolean standsOut(double ms, double bestMs, double marginMs) {
    return ms > 2 * bestMs + marginMs;
  }

  /** The members that are slow in most of the runs that they took part in. */
  public static SlowMembers in(List<Quorum> runs) {
    return new SlowMembers(
        mostlySlow(runs, Quorum::inOrder, MemberTiming::syncMs, MARGIN_MS),
        mostlySlow(runs, Quorum::followers, MemberTiming::roundTripMs, ROUND_TRIP_MARGIN_MS));
  }

  private static Set<String> mostlySlow(
      List<Quorum> runs,
      Function<Quorum, List<MemberTiming>> members,
      ToDoubleFunction<MemberTiming> ms,
      double marginMs) {
    Map<String, Integer> votes = new HashMap<>();
    for (Quorum run : runs) {
      double bestMs = members.apply(run).stream().mapToDouble(ms).min().orElse(0);
      members
          .apply(run)
          .forEach(
              member ->
                  votes.merge(
                      member.name(),
                      standsOut(ms.applyAsDouble(member), bestMs, marginMs) ? 1 : -1,
                      Integer::sum));
    }
    return votes.entrySet().stream()
        .filter(vote -> vote.getValue() > 0)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Whether all members are alike. */
  public boolean isEmpty() {
    return disks.isEmpty() && distant.isEmpty();
  }

  /** The names of all slow members, sorted. */
  public Set<String> names() {
    return new TreeSet<>(Sets.union(disks, distant));
  }

  /** Those of the slow members that a cluster has. */
  public SlowMembers among(Quorum cluster) {
    Set<String> present =
        cluster.inOrder().stream().map(MemberTiming::name).collect(Collectors.toSet());
    return new SlowMembers(Sets.intersection(disks, present), Sets.intersection(distant, present));
  }

  /** Whether a member has a slow disk or is distant. */
  public boolean includes(MemberTiming member) {
    return disks.contains(member.name()) || distant.contains(member.name());
  }

  /** The median sync time of the members with fast disks. */
  public double fastSyncMs(Quorum quorum) {
    return Quorum.median(
        quorum.inOrder().stream().filter(one -> !disks.contains(one.name())).toList(),
        MemberTiming::syncMs);
  }

  /** The round trip to the followers that are near the leader. */
  public double nearRoundTripMs(Quorum quorum) {
    return Quorum.median(
        quorum.followers().stream().filter(one -> !distant.contains(one.name())).toList(),
        MemberTiming::roundTripMs);
  }

  /** The cluster with the slow disks replaced by ones like the others. */
  public Quorum withEqualDisks(Quorum quorum) {
    double syncMs = fastSyncMs(quorum);
    return quorum.map(one -> disks.contains(one.name()) ? one.withSync(syncMs) : one);
  }

  /** The cluster with the distant members as near as the others. */
  public Quorum withEqualDistances(Quorum quorum) {
    double roundTripMs = nearRoundTripMs(quorum);
    return quorum.map(one -> distant.contains(one.name()) ? one.withRoundTrip(roundTripMs) : one);
  }

  /** How much of the commit time the slow members cause together. */
  public double costMs(Quorum quorum) {
    return quorum.commitMs() - withEqualDistances(withEqualDisks(quorum)).commitMs();
  }
}
