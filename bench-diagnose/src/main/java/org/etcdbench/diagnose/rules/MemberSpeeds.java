package org.etcdbench.diagnose.rules;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.etcdbench.core.observe.PeerRoundTrips;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.verdict.cause.LatencyMetric;

/**
 * The disks and distances of one cluster's voters.
 *
 * @param members those whose metrics have enough syncs, sorted by name
 * @param all whether the leader's metrics show that it has no other peers but learners
 * @param recent whether the figures cover the time between two dumps, and not that since the start
 */
public record MemberSpeeds(List<Member> members, boolean all, boolean recent) {
  public static final MemberSpeeds UNKNOWN = new MemberSpeeds(List.of(), false, false);

  /** A member's first syncs create its files, and take longer. */
  public static final int MIN_SYNCS = 50;

  /**
   * One voter.
   *
   * @param syncMs the mean of its WAL syncs
   * @param roundTripMs to the leader; empty for the leader, and unless it was timed
   */
  public record Member(
      String name,
      boolean leader,
      double syncMs,
      Optional<LatencyMetric.Range> syncP99,
      Optional<LatencyMetric.Range> commitP99,
      Optional<Double> roundTripMs) {}

  /**
   * Reads the dumps of one cluster.
   *
   * @param roundTripsMs between the leader and each follower, by ID; may be empty
   */
  public static MemberSpeeds of(List<MetricsDump> dumps, Map<String, Double> roundTripsMs) {
    List<List<MetricsDump>> byMember = MetricsDump.byMember(dumps);
    List<MetricsDump> latest = byMember.stream().map(MemberSpeeds::latest).toList();
    List<MetricsDump> leaders = latest.stream().filter(MetricsDump::isLeader).toList();
    Optional<MetricsDump> leader = leaders.stream().findFirst().filter(any -> leaders.size() == 1);
    List<List<MetricsDump>> voters =
        byMember.stream()
            .filter(own -> isVoter(latest(own), leader))
            .filter(own -> hasSyncs(latest(own), MIN_SYNCS))
            .toList();
    boolean recent = voters.stream().allMatch(own -> increase(own).isPresent());
    List<Member> members =
        voters.stream()
            .map(
                own -> {
                  MetricsDump last = latest(own);
                  MetricsDump counts = recent ? increase(own).orElseThrow() : last;
                  return new Member(
                      last.source(),
                      leader.filter(last::equals).isPresent(),
                      counts.meanMs(LatencyMetric.WAL_SYNC).orElseThrow(),
                      counts.p99(LatencyMetric.WAL_SYNC),
                      counts.p99(LatencyMetric.COMMIT),
                      leader.flatMap(one -> roundTripMs(one, last, roundTripsMs)));
                })
            .sorted(Comparator.comparing(Member::name))
            .toList();
    // the pages of several members in one file have the same name
    if (members.stream().map(Member::name).distinct().count() < members.size()) {
      return UNKNOWN;
    }
    long learners = latest.stream().filter(MetricsDump::isLearner).count();
    boolean all =
        leader.filter(one -> one.activePeers().size() + 1 == members.size() + learners).isPresent();
    return new MemberSpeeds(members, all, recent);
  }

  private static MetricsDump latest(List<MetricsDump> own) {
    return own.get(own.size() - 1);
  }

  /** A dump may be from a member that has left since, or from another cluster. */
  private static boolean isVoter(MetricsDump dump, Optional<MetricsDump> leader) {
    return !dump.isLearner()
        && leader.stream()
            .allMatch(
                one ->
                    one.equals(dump) || dump.memberId().map(one.activePeers()::get).orElse(false));
  }

  private static boolean hasSyncs(MetricsDump counts, int atLeast) {
    return counts.observations(EtcdMetric.WAL_SYNC) >= atLeast
        && counts.meanMs(LatencyMetric.WAL_SYNC).isPresent();
  }

  /** Empty unless it has enough syncs for a p99. */
  private static Optional<MetricsDump> increase(List<MetricsDump> own) {
    return latest(own)
        .since(own.get(0))
        .filter(counts -> hasSyncs(counts, LatencyMetric.MIN_SAMPLES));
  }

  private static Optional<Double> roundTripMs(
      MetricsDump leader, MetricsDump follower, Map<String, Double> timedMs) {
    String id = follower.memberId().orElse("");
    EtcdMetric metric = EtcdMetric.PEER_ROUND_TRIP;
    Predicate<Map<String, String>> toFollower = labels -> id.equals(labels.get("To"));
    double reports = leader.sum(metric + "_count", toFollower).orElse(0);
    double totalSec = leader.sum(metric + "_sum", toFollower).orElse(0);
    Optional<Double> capMs = PeerRoundTrips.capMs((long) reports, totalSec / reports);
    return Optional.ofNullable(timedMs.get(id)).map(ms -> Math.min(ms, capMs.orElse(ms)));
  }

  /** Empty unless exactly one dump is from a leader. */
  public Optional<Member> leader() {
    return members.stream().filter(Member::leader).findFirst();
  }

  /** Whether there are followers, and the round trip to each was timed. */
  public boolean hasRoundTrips() {
    return members.size() > 1
        && members.stream().allMatch(one -> one.leader() || one.roundTripMs().isPresent());
  }

  /** The members whose mean sync exceeds the limit for the p99. */
  Set<String> aboveLimit() {
    return members.stream()
        .filter(one -> one.syncMs() > LatencyMetric.WAL_SYNC.limitMs())
        .map(Member::name)
        .collect(Collectors.toSet());
  }

  Set<String> names() {
    return members.stream().map(Member::name).collect(Collectors.toSet());
  }
}
