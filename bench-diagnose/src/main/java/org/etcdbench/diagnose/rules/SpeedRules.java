package org.etcdbench.diagnose.rules;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.util.Words;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.MemberSpeeds.Member;

/**
 * Compares the voters with each other, as {@code predict} does. The buckets of a p99 are too coarse
 * for that, and etcd's own round trips do not show which member is far.
 */
public record SpeedRules(MemberSpeeds speeds, Conclusions found) {
  /** A round trip delays a write as a sync does, so both have the same limit. */
  private static final int LIMIT_MS = LatencyMetric.WAL_SYNC.limitMs();

  /** Call it after the rules on metrics and on the quorum. */
  public void check() {
    if (speeds.leader().isEmpty() || speeds.members().size() < 2) {
      return;
    }
    Quorum quorum =
        new Quorum(
            timing(speeds.leader().orElseThrow()),
            speeds.members().stream().filter(one -> !one.leader()).map(SpeedRules::timing).toList(),
            Quorum.Traffic.NONE);
    SlowMembers slow = SlowMembers.in(List.of(quorum));
    checkDisks(quorum, slow.disks());
    if (speeds.hasRoundTrips()) {
      found.supplied(LatencyMetric.ROUND_TRIP.noun());
      checkDistances(quorum, slow.distant());
    }
  }

  private static MemberTiming timing(Member member) {
    return new MemberTiming(member.name(), member.syncMs(), member.roundTripMs().orElse(0.0), 0);
  }

  private void checkDisks(Quorum quorum, Set<String> slow) {
    List<Member> members = named(slow);
    // disks that are well within the limit are no problem, however much they differ
    if (members.stream().noneMatch(SpeedRules::mayExceedLimit)) {
      return;
    }
    Set<String> warned =
        found.problems().stream()
            .filter(one -> one.fault() == Fault.SLOW_DISK && one.severity() != Severity.NOTE)
            .flatMap(one -> one.members().stream())
            .collect(Collectors.toSet());
    boolean serious =
        members.stream().anyMatch(one -> warned.contains(one.name()) || one.syncMs() > LIMIT_MS);
    Set<String> affected = new TreeSet<>(Sets.union(slow, speeds.aboveLimit()));
    String sentence = new QuorumText(quorum, new SlowMembers(slow, Set.of()), 0).evidence();
    found.addLeading(
        problem(Fault.SLOW_DISK, members, Signal.WAL_SYNC_MEAN_MS, Member::syncMs, sentence)
            .as(serious ? Severity.WARNING : Severity.NOTE)
            .titled(
                (serious ? "slow " : "slower ")
                    + (affected.size() == 1 ? "disk on " : "disks on ")
                    + Words.list(affected)));
  }

  private static boolean mayExceedLimit(Member member) {
    return member.syncMs() > LIMIT_MS
        || member.syncP99().filter(p99 -> p99.toMs() > LIMIT_MS).isPresent();
  }

  private void checkDistances(Quorum quorum, Set<String> distant) {
    List<Member> followers = speeds.members().stream().filter(one -> !one.leader()).toList();
    double nearestMs = followers.stream().mapToDouble(SpeedRules::tripMs).min().orElseThrow();
    double furthestMs = followers.stream().mapToDouble(SpeedRules::tripMs).max().orElseThrow();
    if (nearestMs > LIMIT_MS) {
      String sentence =
          "The round trip from the leader to each follower takes at least %s."
              .formatted(QuorumText.ms(nearestMs));
      reportFar(
          followers,
          "the leader, " + quorum.leader().name() + ", is far from its followers",
          sentence);
    } else if (!distant.isEmpty() && furthestMs > LIMIT_MS) {
      reportFar(
          named(distant),
          "long round trips to " + Words.list(distant),
          new QuorumText(quorum, new SlowMembers(Set.of(), distant), 0).evidence());
    } else {
      found.fact("Round trips from the leader took up to " + QuorumText.ms(furthestMs) + ".");
    }
  }

  /** A far minority is often intended, so it is only a note. */
  private void reportFar(List<Member> far, String title, String sentence) {
    boolean waits =
        QuorumWait.voters(found.quorum(), speeds)
            .filter(voters -> voters.areTooFewWithout(far.size()))
            .isPresent();
    found.addLeading(
        problem(Fault.SLOW_NETWORK, far, Signal.ROUND_TRIP_MS, SpeedRules::tripMs, sentence)
            .as(waits ? Severity.WARNING : Severity.NOTE)
            .titled(title)
            .advising(
                "Keep the leader and a majority of the voters close together. If they are, check"
                    + " the network between them, and whether they lack CPU time."));
  }

  private static double tripMs(Member member) {
    return member.roundTripMs().orElseThrow();
  }

  private List<Member> named(Set<String> names) {
    return speeds.members().stream().filter(one -> names.contains(one.name())).toList();
  }

  private static Problem problem(
      Fault fault,
      List<Member> members,
      Signal signal,
      ToDoubleFunction<Member> ms,
      String sentence) {
    return Problem.of(
        fault,
        members.stream()
            .map(one -> Source.METRICS.on(one.name(), signal, ms.applyAsDouble(one), sentence))
            .toList());
  }
}
