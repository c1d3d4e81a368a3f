package org.etcdbench.core.internal.diagnosis;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.MemberEntry;

/** Judges the members' status, health and member list, whether from files or a live cluster. */
public final class StatusRules {
  /** A fifth of the backlog at which etcd refuses writes. */
  static final long MAX_UNAPPLIED = 1000;

  /** The entries that a leader keeps for followers. One that is further behind needs a snapshot. */
  private static final long MAX_BEHIND = 5000;

  private final Map<String, MemberState> states = new LinkedHashMap<>();
  private final Map<String, String> unhealthy = new LinkedHashMap<>();
  private final Set<String> healthy = new LinkedHashSet<>();
  private final Map<String, MemberEntry> listed = new LinkedHashMap<>();
  private final Set<String> clusterIds = new LinkedHashSet<>();

  private String lastId = "";

  /** The problems in the status of members that responded, without notes. */
  public static List<Problem> problems(List<MemberStatus> statuses) {
    StatusRules rules = new StatusRules();
    statuses.stream().filter(MemberStatus::answered).map(MemberState::of).forEach(rules::add);
    Conclusions found = new Conclusions();
    rules.check(found);
    return found.problems().stream().filter(one -> one.severity() != Severity.NOTE).toList();
  }

  /** A later status of the same member replaces the earlier one. */
  public void add(MemberState state) {
    states.put(state.id(), state);
    lastId = state.id();
  }

  /** Appends to the errors of the status that was added last. */
  public void moreErrors(String text) {
    states.computeIfPresent(
        lastId, (id, state) -> state.withErrors((state.errors() + " " + text).strip()));
  }

  public void add(MemberEntry entry) {
    listed.put(entry.id(), entry);
  }

  /** Records a health check or a failed request. The error is empty for a healthy member. */
  public void health(String member, String error) {
    if (error.isEmpty()) {
      healthy.add(member);
    } else {
      unhealthy.put(member, error);
    }
  }

  public void clusterId(String id) {
    clusterIds.add(id);
  }

  /** Whether any member's status is known. */
  public boolean hasStatus() {
    return !states.isEmpty();
  }

  public void check(Conclusions found) {
    states.values().forEach(state -> checkMember(state, found));
    unhealthy.forEach((member, error) -> found.add(error(member, error)));
    if (!healthy.isEmpty() && unhealthy.isEmpty()) {
      found.fact(Units.count(healthy.size(), "member") + " passed the health check.");
    }
    if (clusterIds.size() > 1) {
      found.add(
          Fault.CLUSTER_MISMATCH.shownBy(
              Source.STATUS.onCluster(
                  Signal.CLUSTER_IDS,
                  clusterIds.size(),
                  "The members report the cluster IDs " + String.join(", ", clusterIds) + ".")));
    }
    checkList(found);
    checkQuorum(found);
    if (!states.isEmpty()) {
      checkLeader(found);
      checkProgress(found);
      Map<String, Long> sizes = new LinkedHashMap<>();
      states.values().forEach(state -> sizes.put(state.name(), state.dbBytes()));
      new SpaceRules(Source.STATUS, found).compare(sizes);
      checkVersions(found);
    }
  }

  private static void checkMember(MemberState state, Conclusions found) {
    if (!state.errors().isEmpty()) {
      found.add(error(state.name(), state.errors()));
    }
    new SpaceRules(Source.STATUS, found)
        .check(state.name(), state.dbBytes(), state.inUseBytes(), state.quotaBytes());
    KnownBugs.of(Source.STATUS, state.name(), state.version()).ifPresent(found::add);
  }

  private static Problem error(String member, String error) {
    Fault other = error.contains("no leader") ? Fault.NO_LEADER : Fault.MEMBER_DOWN;
    return Fault.reportedBy(error)
        .orElse(other)
        .shownBy(Source.STATUS.on(member, Signal.ERRORS, 1, member + ": " + error + "."));
  }

  private void checkList(Conclusions found) {
    for (MemberEntry entry : listed.values()) {
      if (!entry.started()) {
        found.add(
            Fault.MEMBERSHIP.shownBy(
                Source.STATUS.on(
                    entry.id(),
                    Signal.UP,
                    0,
                    "Member " + entry.id() + " was added but has never started.")));
      } else if (entry.learner()) {
        found.fact(entry.name() + " is a learner, which does not vote.");
      }
      if (entry.started() && hasStatus() && !states.containsKey(entry.id()) && !isDown(entry)) {
        found.missing(
            "the status of " + entry.name(),
            "Add --cluster to etcdctl, or --cluster-members to diagnose.");
      }
    }
    long voters = voters().count();
    if (voters > 0 && voters % 2 == 0) {
      found.add(
          Fault.MEMBERSHIP.shownBy(
              Source.STATUS.onCluster(
                  Signal.VOTERS,
                  (double) voters,
                  voters + " voters tolerate no more failures than " + (voters - 1) + ".")));
    } else if (voters > 0) {
      found.fact(
          "The cluster has "
              + Units.count(voters, "voter")
              + ", of which "
              + voters / 2
              + " may fail.");
    }
  }

  private Stream<MemberEntry> voters() {
    return listed.values().stream().filter(entry -> !entry.learner());
  }

  /** An alarm fails the health check of members that are running. */
  private boolean isDown(MemberEntry entry) {
    return !states.containsKey(entry.id())
        && unhealthy.entrySet().stream()
            .filter(one -> !one.getValue().contains("Alarm"))
            .anyMatch(
                one ->
                    one.getKey().equals(entry.name())
                        || entry.clientUrls().stream().anyMatch(url -> url.endsWith(one.getKey())));
  }

  private void checkQuorum(Conclusions found) {
    long voters = voters().count();
    long down = voters().filter(entry -> !entry.started() || isDown(entry)).count();
    // a passed health check proves a quorum, whatever could not be reached from here
    if (voters > 0 && 2 * down >= voters && healthy.isEmpty()) {
      found.add(
          Fault.QUORUM_LOST.shownBy(
              Source.STATUS.onCluster(
                  Signal.VOTERS_DOWN,
                  (double) down,
                  down + " of " + voters + " voters do not serve requests.")));
    }
  }

  private void checkLeader(Conclusions found) {
    List<String> leaders =
        states.values().stream().filter(MemberState::leader).map(MemberState::name).toList();
    if (leaders.size() > 1) {
      found.add(
          Fault.CLUSTER_MISMATCH
              .shownBy(
                  Source.STATUS.onCluster(
                      Signal.LEADERS,
                      leaders.size(),
                      String.join(" and ", leaders)
                          + " each report being the leader. Unless an election took place in between, they are separate clusters."))
              .titled("several members report being the leader"));
    } else if (leaders.isEmpty()
        && !listed.isEmpty()
        && states.keySet().containsAll(listed.keySet())) {
      found.add(
          Fault.NO_LEADER.shownBy(
              Source.STATUS.onCluster(Signal.LEADERS, 0, "No member reports being the leader.")));
    } else if (leaders.isEmpty()) {
      found.missing(
          "the leader, which is none of these members",
          "Get the status of all members with etcdctl endpoint status --cluster.");
    }
  }

  private void checkProgress(Conclusions found) {
    long newest = states.values().stream().mapToLong(MemberState::raftIndex).max().orElseThrow();
    Set<Long> applied = new HashSet<>();
    boolean behind = false;
    for (MemberState state : states.values()) {
      long index = Objects.requireNonNullElse(state.appliedIndex(), state.raftIndex());
      applied.add(index);
      if (state.raftIndex() - index > MAX_UNAPPLIED || newest - index > MAX_BEHIND) {
        behind = true;
        found.add(
            Fault.APPLY_LAG.shownBy(
                Source.STATUS.on(
                    state.name(),
                    Signal.UNAPPLIED_ENTRIES,
                    (double) (newest - index),
                    state.name() + " has " + Units.number(newest - index) + " entries to apply.")));
      }
    }
    if (states.size() > 1 && !behind) {
      String verb =
          states.values().stream().allMatch(one -> one.appliedIndex() != null)
              ? "applied"
              : "committed";
      found.fact(
          applied.size() == 1
              ? "All %s members have %s the same entries, up to index %s."
                  .formatted(states.size(), verb, Units.number(Collections.min(applied)))
              : "The members are within %s entries of each other, which is normal under load."
                  .formatted(Units.number(newest - Collections.min(applied))));
    }
    if (states.size() > 1) {
      found.missing(
          "whether the members hold equal data, which only a hash proves",
          "Run: etcdctl endpoint hashkv --cluster");
    }
  }

  private void checkVersions(Conclusions found) {
    List<String> versions = states.values().stream().map(MemberState::version).distinct().toList();
    if (versions.size() > 1) {
      found.add(
          Fault.MEMBERSHIP.shownBy(
              Source.STATUS.onCluster(
                  Signal.VERSIONS,
                  versions.size(),
                  "The members run etcd " + String.join(" and ", versions) + ".")));
    }
  }
}
