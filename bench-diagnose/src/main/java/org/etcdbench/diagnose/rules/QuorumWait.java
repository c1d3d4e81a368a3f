package org.etcdbench.diagnose.rules;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.etcdbench.core.util.Words;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;

/**
 * Whether writes wait for the members that have a slow disk or are far.
 *
 * @param problem the first problem that names such members
 * @param disks the members with a slow disk
 * @param far the members that are far from the leader
 * @param waits empty if the evidence leaves it open
 * @param sentence the same for people, with the reason
 * @param slowestMs the longest sync and round trip to expect on a member; 0 if none was measured
 */
public record QuorumWait(
    Problem problem,
    Set<String> disks,
    Set<String> far,
    Optional<Boolean> waits,
    String sentence,
    double slowestMs) {
  private static final Set<Signal> COMPARED = Set.of(Signal.WAL_SYNC_MEAN_MS, Signal.ROUND_TRIP_MS);
  private static final Set<Signal> P99S = Set.of(Signal.WAL_SYNC_P99_MS, Signal.ROUND_TRIP_P99_MS);

  /**
   * The voters at the end of the evidence.
   *
   * @param measured those whose syncs are known
   * @param slow those of them that have a slow disk or are far
   */
  private record State(Set<String> measured, Set<String> slow, Optional<String> leader) {}

  /** Empty unless one of the ranked problems is a slow disk or a slow network. */
  public static Optional<QuorumWait> of(ClusterDiagnosis diagnosis, List<Problem> problems) {
    List<Problem> found = problems.stream().filter(QuorumWait::hasSlowMembers).toList();
    if (found.isEmpty()) {
      return Optional.empty();
    }
    List<Evidence> evidence = found.stream().flatMap(one -> one.evidence().stream()).toList();
    Set<String> warned =
        found.stream()
            .filter(one -> one.fault() == Fault.SLOW_DISK)
            .flatMap(one -> one.members().stream())
            .collect(Collectors.toSet());
    Set<String> disks = withoutRareStalls(warned, diagnosis.speeds(), evidence);
    // etcd's own round trips are as long on a near member as on its far peer
    Set<String> far = members(evidence, Signal.ROUND_TRIP_MS);
    Set<String> named = Sets.union(disks, far);
    State state = state(diagnosis, named);
    boolean namesAll =
        state.slow().containsAll(named)
            && evidence.stream().allMatch(one -> one.member() != null)
            && (!far.isEmpty() || found.stream().allMatch(one -> one.fault() == Fault.SLOW_DISK));
    Answer answer =
        answer(
            state,
            voters(Optional.ofNullable(diagnosis.quorum()), diagnosis.speeds())
                .or(() -> ofHistory(diagnosis))
                .filter(any -> diagnosis.clusters().size() < 2),
            namesAll,
            far.isEmpty() ? "fast" : disks.isEmpty() ? "nearby" : "fast and nearby",
            found.size() == 1 && state.slow().equals(Set.copyOf(found.get(0).members())));
    return Optional.of(
        new QuorumWait(
            found.get(0),
            disks,
            far,
            answer.waits(),
            answer.sentence(),
            slowestMs(diagnosis.speeds(), evidence)));
  }

  private static Set<String> members(List<Evidence> evidence, Signal signal) {
    return evidence.stream()
        .filter(one -> one.signal() == signal)
        .map(one -> String.valueOf(one.member()))
        .collect(Collectors.toSet());
  }

  /**
   * A few stalls raise a p99, but if other disks are slow on average, most writes wait for those.
   */
  private static Set<String> withoutRareStalls(
      Set<String> warned, MemberSpeeds speeds, List<Evidence> evidence) {
    Set<String> onAverage =
        Sets.union(members(evidence, Signal.WAL_SYNC_MEAN_MS), speeds.aboveLimit());
    return Collections.disjoint(warned, onAverage)
        ? warned
        : Set.copyOf(Sets.difference(warned, Sets.difference(speeds.names(), onAverage)));
  }

  /** Other notes are about brief stalls, or about a p99 that may be within its limit. */
  private static boolean hasSlowMembers(Problem problem) {
    return (problem.fault() == Fault.SLOW_DISK || problem.fault() == Fault.SLOW_NETWORK)
        && (problem.severity() != Severity.NOTE
            || problem.evidence().stream().anyMatch(one -> COMPARED.contains(one.signal())));
  }

  /** Empty unless all voters are known. */
  static Optional<Quorum> voters(Optional<Quorum> counted, MemberSpeeds speeds) {
    int members = speeds.members().size();
    return counted
        .filter(Quorum::complete)
        .or(() -> Optional.of(new Quorum(members, members, 0, true)).filter(any -> speeds.all()));
  }

  private static Optional<Quorum> ofHistory(ClusterDiagnosis diagnosis) {
    return Optional.ofNullable(diagnosis.history()).flatMap(HistoryRules::quorumAtEnd);
  }

  private static State state(ClusterDiagnosis diagnosis, Set<String> named) {
    MemberSpeeds speeds = diagnosis.speeds();
    History history = diagnosis.history();
    if (history == null || !speeds.members().isEmpty()) {
      return new State(
          speeds.names(),
          Sets.intersection(named, speeds.names()),
          speeds.leader().map(MemberSpeeds.Member::name));
    }
    LatencyMetric sync = LatencyMetric.WAL_SYNC;
    return new State(
        atEnd(history, Signal.WAL_SYNC_P99_MS, any -> true),
        atEnd(history, Signal.WAL_SYNC_P99_MS, ms -> sync.exceeds(sync.bucketOf(ms))),
        atEnd(history, Signal.IS_LEADER, share -> share == 1).stream().findFirst());
  }

  private static Set<String> atEnd(History history, Signal signal, DoublePredicate selected) {
    int point = history.lastPoint();
    Map<String, Double> values = Maps.transformValues(history.of(signal), all -> all[point]);
    return Set.copyOf(
        Maps.filterValues(values, value -> Double.isFinite(value) && selected.test(value))
            .keySet());
  }

  private record Answer(Optional<Boolean> waits, String sentence) {}

  /**
   * Counts the voters that are not slow.
   *
   * @param namesAll whether the state has every member that any evidence shows as slow
   * @param introduced whether the problem has just named exactly the slow members
   */
  private static Answer answer(
      State state, Optional<Quorum> voters, boolean namesAll, String quality, boolean introduced) {
    int slow = state.slow().size();
    String them =
        introduced || slow == 0
            ? (slow == 1 ? "this member" : "these members")
            : Words.list(state.slow().stream().sorted().toList());
    Optional<Quorum> tooFew =
        voters.filter(all -> slow > 0 && all.voters() > 1 && all.areTooFewWithout(slow));
    if (tooFew.isPresent()) {
      int running = tooFew.get().voters() - tooFew.get().down();
      int fast = Math.max(0, running - slow);
      String bound = state.measured().size() < running ? "at most " : "only ";
      return new Answer(
          Optional.of(true),
          "The quorum waits for %s: %s, and %s %s."
              .formatted(them, needs(tooFew.get()), count(bound, fast), quality));
    }
    Optional<String> slowLeader = state.leader().filter(state.slow()::contains);
    if (slowLeader.isPresent()) {
      return new Answer(
          Optional.of(true),
          "The quorum waits for " + slowLeader.get() + ", because it is the leader.");
    }
    int fast = state.measured().size() - slow;
    if (namesAll
        && state.leader().isPresent()
        && voters.filter(all -> fast >= all.majority()).isPresent()) {
      return new Answer(
          Optional.of(false),
          "The quorum does not wait for %s: %s, and %s %s. %s own clients do wait."
              .formatted(
                  them,
                  needs(voters.get()),
                  count("", fast),
                  quality,
                  slow == 1 ? "Its" : "Their"));
    }
    return new Answer(
        Optional.empty(),
        "This evidence does not show whether the quorum waits. It does if the leader, or half of"
            + " the voters, are slow.");
  }

  private static String needs(Quorum voters) {
    return "a write needs " + voters.majority() + " of the " + voters.voters() + " voters";
  }

  private static String count(String bound, int members) {
    return members == 0 ? "none is" : bound + members + (members == 1 ? " is" : " are");
  }

  private static double slowestMs(MemberSpeeds speeds, List<Evidence> evidence) {
    return DoubleStream.concat(
            speeds.members().stream()
                .mapToDouble(one -> slowSyncMs(one) + one.roundTripMs().orElse(0.0)),
            evidence.stream()
                .filter(one -> P99S.contains(one.signal()))
                .mapToDouble(Evidence::value))
        .max()
        .orElse(0);
  }

  private static double slowSyncMs(MemberSpeeds.Member member) {
    double p99Ms =
        member
            .syncP99()
            .map(p99 -> Double.isFinite(p99.toMs()) ? p99.toMs() : p99.fromMs())
            .orElse(0.0);
    return Math.max(member.syncMs(), p99Ms);
  }
}
