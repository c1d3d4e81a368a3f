package org.etcdbench.diagnose.status;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Evidence;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.Hash;
import org.etcdbench.diagnose.status.Observation.Revisions;
import org.etcdbench.diagnose.status.Timeline.Seen;

/** Judges whether the members hold equal data. */
final class HashRules {
  private static final String COMMAND = "etcd-bench cluster hashkv --endpoints URLS";
  private static final String COMPARE = "Compare them at one revision: " + COMMAND;

  /**
   * A difference with a known compaction outweighs any without one, and a later one an earlier one.
   */
  private static final Comparator<Revisions> BY_STRENGTH =
      Comparator.comparing((Revisions history) -> history.compacted() != null)
          .thenComparingLong(Revisions::last)
          .thenComparingLong(history -> Objects.requireNonNullElse(history.compacted(), 0L));

  private final List<MemberCondition> members;
  private final Conclusions found;

  /** The latest hashes of each member that has one. */
  private final Map<Member, List<Seen<Hash>>> latest = new LinkedHashMap<>();

  /** The members that asked for a hash in vain. That is no fault, because it may just time out. */
  private final List<Member> failed = new ArrayList<>();

  private boolean equal;

  HashRules(List<MemberCondition> members, Conclusions found) {
    this.members = members;
    this.found = found;
    for (MemberCondition one : members) {
      List<Seen<Hash>> hashes = Timeline.latest(one.member().all(Hash.class), HashRules::isBefore);
      if (!hashes.isEmpty()) {
        latest.put(one.member(), hashes);
      } else if (one.member().all(Failure.class).stream()
          .anyMatch(failure -> failure.what().request() == Observation.Request.HASH)) {
        failed.add(one.member());
      }
    }
  }

  private static boolean isBefore(Seen<Hash> one, Seen<Hash> other) {
    Revisions first = one.what().history();
    Revisions second = other.what().history();
    if (first != null
        && second != null
        && first.last() != second.last()
        && one.when().context().restores() == other.when().context().restores()) {
      return first.last() < second.last();
    }
    return one.when().isBefore(other.when());
  }

  /** Lowers a sign of different data that has a harmless explanation. */
  static Problem suspicion(Problem problem) {
    return problem
        .as(Severity.WARNING)
        .titled("the members may hold different data")
        .advising(COMPARE);
  }

  /**
   * Judges the hashes, and the revisions in the members' status.
   *
   * @param voters the number of voters; 0 if it is unknown
   */
  void check(long voters) {
    long values =
        latest.values().stream()
            .flatMap(List::stream)
            .map(one -> one.what().value())
            .distinct()
            .count();
    int asked = latest.size() + failed.size();
    equal = values == 1 && latest.size() > 1 && latest.size() >= (voters > 0 ? voters : asked);
    boolean proven = oneVersion() && checkComparable();
    if (equal) {
      found.fact("The data of " + latest.size() + " members has the same hash.");
    } else if (!proven && values > 1 && latest.size() > 1) {
      found.missing(
          "whether the members hold equal data; their hashes differ, as they also do during writes and upgrades",
          COMPARE);
    } else if (!proven && (voters > 1 || (voters == 0 && asked > 0))) {
      checkRevisions();
      found.missing(
          "whether the members hold equal data, which only a hash proves",
          failed.isEmpty()
              ? "Add the output of: etcdctl endpoint hashkv --cluster -w json"
              : "Repeat hashkv when all voters are running, with a longer --command-timeout.");
    }
  }

  /** Whether all voters had the same hash after this moment. Call it after {@link #check}. */
  boolean equalAfter(Timeline.Moment moment) {
    return equal
        && latest.values().stream()
            .flatMap(List::stream)
            .allMatch(one -> moment.isBefore(one.when()));
  }

  /** The buckets that are hashed differ between versions. */
  private boolean oneVersion() {
    return members.stream()
            .flatMap(one -> one.status().stream())
            .map(one -> one.what().state().version())
            .distinct()
            .count()
        <= 1;
  }

  /**
   * Returns whether hashes of the same history differ, and no later comparison has refuted that.
   */
  private boolean checkComparable() {
    NavigableMap<Revisions, Map<Member, List<Seen<Hash>>>> groups = new TreeMap<>(BY_STRENGTH);
    for (Member member : latest.keySet()) {
      for (Seen<Hash> hash : member.all(Hash.class)) {
        Revisions history = hash.what().history();
        if (history != null) {
          groups
              .computeIfAbsent(history, first -> new LinkedHashMap<>())
              .computeIfAbsent(member, first -> new ArrayList<>())
              .add(hash);
        }
      }
    }
    for (Map.Entry<Revisions, Map<Member, List<Seen<Hash>>>> group :
        groups.descendingMap().entrySet()) {
      Optional<Problem> difference = difference(group.getKey(), group.getValue());
      if (difference.isPresent()) {
        if (equal) {
          found.earlier(difference.get());
        } else {
          found.add(difference.get());
        }
        return !equal;
      }
    }
    return false;
  }

  private Optional<Problem> difference(Revisions history, Map<Member, List<Seen<Hash>>> hashes) {
    SetMultimap<Long, String> byValue = LinkedHashMultimap.create();
    hashes.forEach(
        (member, all) ->
            Timeline.latest(all).forEach(hash -> byValue.put(hash.what().value(), member.name())));
    if (hashes.size() < 2 || byValue.keySet().size() < 2) {
      return Optional.empty();
    }
    if (byValue.size() > hashes.size()) {
      found.unordered("the hashes of revision " + history.last());
    }
    String sentence =
        "At revision %s, the hashes differ: %s."
            .formatted(
                history.last(),
                byValue.asMap().entrySet().stream()
                    .map(one -> one.getKey() + " on " + Words.list(one.getValue()))
                    .collect(Collectors.joining("; ")));
    // a majority with one hash is taken to be right
    List<String> odd =
        byValue.asMap().values().stream()
            .filter(names -> 2 * names.size() <= hashes.size())
            .flatMap(Collection::stream)
            .distinct()
            .toList();
    List<Evidence> evidence =
        odd.stream()
            .map(name -> Source.STATUS.on(name, Signal.HASHES, byValue.keySet().size(), sentence))
            .toList();
    Problem problem = Problem.of(Fault.CORRUPTION, evidence);
    if (history.compacted() == null) {
      return Optional.of(
          suspicion(problem)
              .advising(
                  "Keep all data. A compaction also changes a hash, and only JSON shows the compacted revision. Pass this output instead: etcdctl endpoint hashkv --cluster -w json"));
    }
    return Optional.of(
        problem.titled("the members hold different data").advising(advice(odd, hashes.size())));
  }

  /** A member that is still compacting has another hash for a while. */
  private static String advice(List<String> odd, int compared) {
    String backup = "Back up first: run etcdctl snapshot save on each member. ";
    if (odd.isEmpty() || 2 * odd.size() >= compared) {
      return backup
          + "No hash has a majority, so keep all data, and compare all members: "
          + COMMAND;
    }
    return backup
        + "Then compare again, because a running compaction also changes a hash: "
        + COMMAND
        + ". Only if the difference remains, remove "
        + Words.list(odd)
        + " and add "
        + (odd.size() == 1 ? "it" : "each in turn")
        + " again with an empty data directory. Disarm any alarm last.";
  }

  /** A status is not read atomically, so revisions are comparable only when nothing is pending. */
  private void checkRevisions() {
    Map<String, MemberState> known = new LinkedHashMap<>();
    for (MemberCondition member : members) {
      member
          .currentStatus()
          .map(one -> one.what().state())
          .filter(state -> state.revision() != null)
          .ifPresent(state -> known.put(member.name(), state));
    }
    boolean settled =
        known.values().stream().map(MemberState::raftIndex).distinct().count() == 1
            && known.values().stream()
                .allMatch(one -> Long.valueOf(one.raftIndex()).equals(one.appliedIndex()));
    long revisions = known.values().stream().map(MemberState::revision).distinct().count();
    if (settled && revisions > 1) {
      String each =
          Words.list(
              known.entrySet().stream()
                  .map(one -> one.getValue().revision() + " on " + one.getKey())
                  .toList());
      found.add(
          suspicion(
              Problem.of(
                  Fault.CORRUPTION,
                  Source.STATUS.onCluster(
                      Signal.REVISIONS,
                      (double) revisions,
                      "After the same entries, the revision is " + each + "."))));
    }
  }
}
