package org.etcdbench.diagnose.status;

import com.google.common.collect.Lists;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.status.Observation.Status;
import org.etcdbench.diagnose.status.Timeline.Seen;

/** Judges how far each member has come in the raft log. */
final class ProgressRules {
  /** The entries that a leader keeps for followers. One that is further behind needs a snapshot. */
  private static final long MAX_BEHIND = 5000;

  private final Map<Member, Seen<Status>> statuses;
  private final Conclusions found;

  /** Takes the current status of each member. */
  ProgressRules(Map<Member, Seen<Status>> statuses, Conclusions found) {
    this.statuses = statuses;
    this.found = found;
  }

  /**
   * Reports the members that are behind, or that none is.
   *
   * @param everyMember whether no member is known besides these
   */
  void check(boolean everyMember) {
    boolean behind = false;
    for (Map.Entry<Member, Seen<Status>> one : statuses.entrySet()) {
      behind |= checkLag(one.getKey().name(), one.getValue());
    }
    List<Seen<Status>> recent =
        statuses.values().stream()
            .filter(
                one ->
                    statuses.values().stream()
                        .noneMatch(other -> one.when().isRoundsBefore(other.when())))
            .toList();
    if (recent.size() > 1 && !behind) {
      agreement(
          Lists.transform(recent, one -> one.what().state()),
          everyMember && recent.size() == statuses.size());
    }
  }

  /** The cluster may have advanced since an earlier status, so later ones do not count. */
  private boolean checkLag(String member, Seen<Status> own) {
    Seen<Status> ahead =
        Collections.max(
            statuses.values().stream()
                .filter(other -> !own.when().isRoundsBefore(other.when()))
                .toList(),
            Comparator.comparingLong(other -> other.what().state().raftIndex()));
    MemberState state = own.what().state();
    long entries = ahead.what().state().raftIndex() - state.reachedIndex();
    boolean backlog = state.raftIndex() - state.reachedIndex() > MemberState.MAX_UNAPPLIED;
    if (!backlog && entries <= MAX_BEHIND) {
      return false;
    }
    boolean certain =
        backlog
            || ahead.when().number() == own.when().number()
            || ahead.when().isBefore(own.when());
    String sentence =
        "%s has %s entries to apply%s."
            .formatted(
                member, Units.number(entries), certain ? "" : ", unless its status is just older");
    found.add(
        Problem.of(
            Fault.APPLY_LAG,
            Source.STATUS.on(member, Signal.UNAPPLIED_ENTRIES, (double) entries, sentence)));
    return true;
  }

  private void agreement(List<MemberState> states, boolean everyMember) {
    long lowest = states.stream().mapToLong(MemberState::reachedIndex).min().orElseThrow();
    long newest = states.stream().mapToLong(MemberState::raftIndex).max().orElseThrow();
    if (states.stream().anyMatch(one -> one.reachedIndex() != lowest)) {
      found.fact(
          "The members' indexes differ by at most %s, which is normal under load."
              .formatted(Units.number(newest - lowest)));
      return;
    }
    found.fact(
        "%s %s members have %s the same entries, up to index %s."
            .formatted(
                everyMember && states.size() > 2 ? "All" : "These",
                states.size(),
                states.stream().allMatch(one -> one.appliedIndex() != null)
                    ? "applied"
                    : "committed",
                Units.number(lowest)));
  }
}
