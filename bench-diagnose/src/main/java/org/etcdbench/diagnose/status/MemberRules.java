package org.etcdbench.diagnose.status;

import com.google.common.collect.Lists;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.KnownBugs;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.rules.MetricsDump;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.rules.SpaceRules;
import org.etcdbench.diagnose.status.Observation.Page;
import org.etcdbench.diagnose.status.Observation.Status;
import org.etcdbench.diagnose.status.Timeline.Seen;

/** Judges the status of one member by itself. */
record MemberRules(MemberCondition member, Conclusions found) {
  void check() {
    Set<Set<Fault>> verdicts = new HashSet<>();
    for (Seen<Status> status : member.statuses()) {
      verdicts.add(checkLatest(status));
    }
    if (verdicts.size() > 1 || sizesContradict()) {
      found.unordered(member.name());
    }
    checkTwins();
    // one example of each fault is enough for the history
    Map<Fault, Problem> past = new EnumMap<>(Fault.class);
    for (Seen<Status> status : member.member().all(Status.class)) {
      MemberState state = status.what().state();
      Conclusions then = new Conclusions();
      checkErrors(state, then);
      checkSpace(state, then);
      then.problems().forEach(problem -> past.put(problem.fault(), problem));
    }
    past.values().forEach(found::earlier);
  }

  private Set<Fault> checkLatest(Seen<Status> status) {
    MemberState state = status.what().state();
    Conclusions now = new Conclusions();
    if (member.currentStatus().isPresent() && (!state.lacksLeader() || member.isLeaderless())) {
      checkErrors(state, now);
    }
    if (!hasLaterSize(status)) {
      checkSpace(state, now);
    }
    KnownBugs.of(Source.STATUS, member.name(), state.version()).ifPresent(now::add);
    now.problems().forEach(found::add);
    now.gaps().forEach(gap -> found.missing(gap.what(), gap.how()));
    return now.problems().stream().map(Problem::fault).collect(Collectors.toSet());
  }

  /** Members that start with the default peer URL get the same ID, and each is a cluster. */
  private void checkTwins() {
    List<Seen<Status>> all = member.member().all(Status.class);
    for (int i = 1; i < all.size(); i++) {
      MemberState one = all.get(i - 1).what().state();
      MemberState other = all.get(i).what().state();
      boolean apart =
          one.raftTerm() != other.raftTerm()
              || Math.abs(one.raftIndex() - other.raftIndex()) > MemberState.MAX_UNAPPLIED;
      if (apart
          && one.leader()
          && other.leader()
          && all.get(i - 1).when().number() == all.get(i).when().number()) {
        String sentence =
            "%s and %s both have the ID %s, but lead with different terms or indexes."
                .formatted(one.name(), other.name(), one.id());
        found.add(
            Problem.of(
                Fault.CLUSTER_MISMATCH, Source.STATUS.onCluster(Signal.LEADERS, 2, sentence)));
        return;
      }
    }
  }

  private boolean sizesContradict() {
    List<Long> sizes = Lists.transform(member.statuses(), one -> one.what().state().dbBytes());
    return !sizes.isEmpty()
        && SpaceRules.areUnequal(Collections.min(sizes), Collections.max(sizes));
  }

  /** Whether a page of metrics has a later size of the database than this status. */
  boolean hasLaterSize(Seen<Status> status) {
    return member.member().all(Page.class).stream()
        .filter(page -> page.what().dump().dbBytes().isPresent())
        .anyMatch(page -> order(status, page) < 0);
  }

  /** Whether the member's status is later than this page of its metrics. */
  boolean hasLaterStatus(Seen<Page> page) {
    return member.statuses().stream().anyMatch(status -> order(status, page) > 0);
  }

  /**
   * Both state the member's commit index. If they agree, neither replaces the other, because each
   * has figures that the other lacks.
   */
  private static int order(Seen<Status> status, Seen<Page> page) {
    MemberState state = status.what().state();
    MetricsDump dump = page.what().dump();
    boolean sameSize =
        dump.dbBytes().stream().allMatch(bytes -> Math.abs(bytes - state.dbBytes()) < 0.1 * bytes);
    if (sameSize && !dump.lacksLeader()) {
      return 0;
    }
    int byIndex = dump.commitIndex().map(index -> Long.compare(state.raftIndex(), index)).orElse(0);
    return byIndex != 0
        ? byIndex
        : Boolean.compare(page.when().isBefore(status.when()), status.when().isBefore(page.when()));
  }

  private void checkErrors(MemberState state, Conclusions into) {
    if (state.lacksLeader()) {
      into.add(HealthRules.problem(member.name(), MemberState.NO_LEADER));
    } else if (!state.errors().isEmpty() && !AlarmRules.isNamedIn(state.errors())) {
      into.add(HealthRules.problem(member.name(), state.errors()));
    }
  }

  private void checkSpace(MemberState state, Conclusions into) {
    // before 3.6, only the metrics state the quota
    Long quotaBytes =
        Optional.ofNullable(state.quotaBytes())
            .or(
                () ->
                    Timeline.latest(member.member().all(Page.class)).stream()
                        .flatMap(page -> page.what().dump().quotaBytes().stream())
                        .min(Comparator.naturalOrder()))
            .orElse(null);
    new SpaceRules(Source.STATUS, into)
        .check(member.name(), state.dbBytes(), state.inUseBytes(), quotaBytes);
  }
}
