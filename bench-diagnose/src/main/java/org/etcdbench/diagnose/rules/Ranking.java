package org.etcdbench.diagnose.rules;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.QuotaUse;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.log.result.LogAnalysis;

/**
 * Orders problems from all sources: by severity, and then as {@link Fault} declares them. Causes of
 * slow requests have no fixed order, and rank by the delay that they caused.
 */
public final class Ranking {
  /** The rank of a failed addition: after the faults that keep a member from starting. */
  public static final Fault FAILED_ADDITION = Fault.CRASH;

  /**
   * The rank of an unstarted member in a list: just before the other problems of the membership.
   */
  public static final Fault UNSTARTED_MEMBER = Fault.CLOCK_DRIFT;

  /** The faults that follow if a new voter costs the quorum. */
  private static final Set<Fault> SIGNS_OF_NEW_VOTER =
      Set.of(Fault.QUORUM_LOST, Fault.NO_LEADER, Fault.PEERS);

  /** The symptoms of slow syncs that stay below the 1 s from which etcd logs them. */
  private static final Set<Fault> SIGNS_OF_SLOW_DISK =
      Set.of(Fault.LATE_HEARTBEATS, Fault.MEMBER_STALLED, Fault.UNEXPLAINED);

  /** etcd does not log that a request waited for a watcher. */
  private static final Set<Fault> SIGNS_OF_WATCHER =
      Set.of(Fault.MEMBER_STALLED, Fault.UNEXPLAINED, Fault.SLOW_REQUESTS);

  /** The faults that a good status of the cluster disproves. */
  private static final Set<Fault> OF_CLUSTER = Set.of(Fault.QUOTA, Fault.NO_LEADER);

  /** The faults that it disproves only if it covers every listed member. */
  private static final Set<Fault> OF_PROCESS =
      Set.of(
          Fault.CRASH,
          Fault.OUT_OF_MEMORY,
          Fault.DAMAGED_DATA,
          Fault.DATA_LOCKED,
          Fault.MEMBERSHIP);

  private Ranking() {}

  /** Sorts problems, and merges those of one fault. Equal ranks keep their order. */
  public static List<Problem> of(List<Problem> problems) {
    Map<Fault, Problem> byFault = new LinkedHashMap<>();
    problems.stream()
        .sorted(Comparator.comparing(Problem::severity).thenComparing(Problem::rank))
        .forEach(one -> byFault.merge(one.fault(), one, Ranking::merged));
    Problem addition = byFault.get(Fault.MEMBERSHIP);
    if (addition != null
        && addition.severity() == Severity.CRITICAL
        && addition.rank() == FAILED_ADDITION) {
      byFault.replaceAll(
          (fault, problem) ->
              SIGNS_OF_NEW_VOTER.contains(fault)
                  ? problem.advising(
                      "The new voter can cause this. Start it, and then check again.")
                  : problem);
    }
    return List.copyOf(byFault.values());
  }

  /**
   * Gives causes that are sorted by delay the ranks that keep this order. They rank with a slow
   * disk, unless they explain less than remains unexplained or delayed nothing.
   */
  public static List<Problem> keepingOrder(List<Problem> causes) {
    List<Problem> ranked = new ArrayList<>();
    Fault rank = Fault.SLOW_DISK;
    for (Problem cause : causes) {
      if (cause.fault() == Fault.UNEXPLAINED) {
        rank = Fault.UNEXPLAINED;
      }
      boolean minor = cause.fault() == Fault.PEERS;
      ranked.add(
          cause.severity() == Severity.CRITICAL
              ? cause
              : cause.rankedAs(minor ? Fault.UNEXPLAINED : rank));
    }
    return ranked;
  }

  /** Judges the problems of logs in the light of the other evidence, and ranks all together. */
  public static List<Problem> of(List<Problem> logged, ClusterDiagnosis diagnosis) {
    List<Problem> others = diagnosis.problems();
    boolean listed = Optional.ofNullable(diagnosis.quorum()).filter(Quorum::complete).isPresent();
    boolean slowDisk =
        Stream.concat(others.stream(), logged.stream())
            .anyMatch(one -> one.fault() == Fault.SLOW_DISK && one.severity() != Severity.NOTE);
    List<Problem> all = new ArrayList<>();
    for (Problem problem : Lists.transform(logged, one -> one.in(diagnosis.clustersOf(one)))) {
      boolean disproved =
          OF_CLUSTER.contains(problem.fault()) || (listed && OF_PROCESS.contains(problem.fault()));
      boolean covered = diagnosis.covers(problem);
      if (covered
          && diagnosis.recovered()
          && disproved
          && problem.severity() == Severity.CRITICAL) {
        all.add(problem.over("A later status shows all members in order."));
      } else if (covered && problem.fault() == Fault.NEAR_QUOTA) {
        loggedSize(problem, diagnosis).ifPresent(all::add);
      } else if (slowDisk && SIGNS_OF_SLOW_DISK.contains(problem.fault())) {
        all.add(
            problem
                .rankedAs(problem.fault())
                .advising("The slow disk can cause this. Fix it first, and then check again."));
      } else {
        all.add(problem);
      }
    }
    all.addAll(others);
    return of(explainedByWatcher(all));
  }

  /**
   * A size in a log gives way to a later status, and an assumed quota to a higher one that is
   * stated.
   */
  private static Optional<Problem> loggedSize(Problem problem, ClusterDiagnosis diagnosis) {
    LogAnalysis logs = diagnosis.logs();
    Long quotaBytes = diagnosis.quotaBytes();
    boolean assumed =
        logs != null
            && logs.notChecked().contains(LogAnalysis.NotChecked.QUOTA)
            && problem.severity() != Severity.CRITICAL;
    if (assumed && quotaBytes != null && quotaBytes > QuotaUse.DEFAULT_QUOTA_BYTES) {
      return Optional.empty();
    }
    if (!diagnosis.recovered()) {
      return Optional.of(problem);
    }
    // before 3.6, a status lacks the quota, so it cannot refute a comparison with a logged one
    return assumed || quotaBytes != null
        ? Optional.empty()
        : Optional.of(
            problem
                .as(Severity.WARNING)
                .withEach(
                    one ->
                        one.followedBy(" Compare that quota with the size in the later status.")));
  }

  /** Slow requests without another cause confirm a watcher that the metrics only suspect. */
  private static List<Problem> explainedByWatcher(List<Problem> problems) {
    Predicate<Problem> sign =
        one -> SIGNS_OF_WATCHER.contains(one.fault()) && one.severity() != Severity.NOTE;
    List<Problem> watchers =
        problems.stream()
            .filter(one -> one.fault() == Fault.LAGGING_WATCHER)
            // a note from a history is known to be brief, so it cannot explain lasting delays
            .filter(
                one ->
                    one.severity() != Severity.NOTE
                        || one.evidence().get(0).source() == Source.METRICS)
            .toList();
    if (watchers.isEmpty() || problems.stream().noneMatch(sign)) {
      return problems;
    }
    List<Problem> all = new ArrayList<>();
    for (Problem problem : problems) {
      if (sign.test(problem)) {
        all.add(
            problem.advising(
                "The lagging watcher can cause this. Fix it first, and then check again."));
      } else if (watchers.contains(problem) && problem.severity() == Severity.NOTE) {
        all.add(problem.as(Severity.WARNING).rankedAs(Fault.LATE_HEARTBEATS));
      } else {
        all.add(problem);
      }
    }
    return all;
  }

  /** A member that has only a note is not named as affected by a worse problem. */
  private static Problem merged(Problem worse, Problem lesser) {
    // an alarm or a log line may name any member, whereas hashes show which one differs
    if (worse.severity() == lesser.severity() && hasHashes(lesser) && !hasHashes(worse)) {
      return merged(lesser, worse);
    }
    boolean affected = lesser.severity() != Severity.NOTE || worse.severity() == Severity.NOTE;
    return new Problem(
        worse.fault(),
        worse.severity(),
        worse.rank(),
        worse.title(),
        affected ? union(worse.members(), lesser.members()) : worse.members(),
        affected ? union(worse.clusters(), lesser.clusters()) : worse.clusters(),
        union(worse.evidence(), lesser.evidence()),
        worse.advice());
  }

  private static boolean hasHashes(Problem problem) {
    return problem.evidence().stream().anyMatch(one -> one.signal() == Signal.HASHES);
  }

  private static <T> List<T> union(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
