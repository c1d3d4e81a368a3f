package org.etcdbench.core.diagnosis.internal;

import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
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

  private static final String NO_LEADER = "no leader";

  /** Errors with which a running member refuses a user. */
  private static final Pattern REFUSED =
      Pattern.compile(
          "permission denied|user name (?:is empty|not found)|authentication failed|invalid auth token");

  private final Map<String, MemberState> states = new LinkedHashMap<>();
  private final Map<String, String> unhealthy = new LinkedHashMap<>();
  private final Set<String> healthy = new LinkedHashSet<>();
  private final Map<String, MemberEntry> listed = new LinkedHashMap<>();
  private final Set<String> clusterIds = new LinkedHashSet<>();

  private final Set<String> learners = new HashSet<>();
  private final AlarmRules alarms = new AlarmRules();
  private final HashRules hashes = new HashRules();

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
    alarms.addFrom(state.errors());
    if (state.learner()) {
      learner(state.name());
    }
  }

  public void add(MemberEntry entry) {
    listed.put(entry.id(), entry);
    if (entry.learner()) {
      entry.clientUrls().forEach(this::learner);
    }
  }

  /** Records that a member or endpoint is a learner, which always fails etcdctl's health check. */
  public void learner(String member) {
    learners.add(address(member));
  }

  private static String address(String member) {
    return member.replaceFirst("^\\w+://", "");
  }

  public AlarmRules alarms() {
    return alarms;
  }

  public HashRules hashes() {
    return hashes;
  }

  /** The most members that one kind of evidence has named. */
  public int size() {
    return Ints.max(states.size(), listed.size(), healthy.size() + unhealthy.size(), hashes.size());
  }

  /** Records a health check or a failed request. The error is empty for a healthy member. */
  public void health(String member, String error) {
    if (error.isEmpty()) {
      healthy.add(member);
    } else if (!alarms.addFrom(error)) {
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
    alarms.check(this::nameOf, found);
    checkHealth(found);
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
      checkCoverage(found);
    }
    long voting =
        listed.isEmpty()
            ? states.values().stream().filter(one -> !one.learner()).count()
            : voters().count();
    hashes.check(states.values(), voting, found);
  }

  private String nameOf(String id) {
    return Optional.ofNullable(listed.get(id))
        .filter(MemberEntry::started)
        .map(MemberEntry::name)
        .or(() -> Optional.ofNullable(states.get(id)).map(MemberState::name))
        .orElse("member " + id);
  }

  /** The members that failed a request, for a reason that a healthy member would not have. */
  private Map<String, String> failed() {
    return Maps.filterEntries(
        unhealthy,
        one ->
            !refusedAsLearner(one.getKey(), one.getValue())
                && !REFUSED.matcher(one.getValue()).find());
  }

  /** etcdctl repeats a request that a learner refuses until its deadline. */
  private boolean refusedAsLearner(String member, String error) {
    return error.contains("not supported for learner")
        || (learners.contains(address(member)) && error.contains("deadline exceeded"));
  }

  private void checkHealth(Conclusions found) {
    Map<String, String> failed = failed();
    boolean all = failed.size() > 1 && healthy.isEmpty() && states.isEmpty();
    unhealthy.forEach(
        (member, error) -> {
          if (failed.containsKey(member)) {
            Problem problem = error(member, error);
            found.add(
                all && problem.fault() == Fault.MEMBER_DOWN
                    ? problem.as(Severity.CRITICAL).titled("no member served a request")
                    : problem);
          } else if (!refusedAsLearner(member, error)) {
            found.missing(member + " (" + error + ")", "Repeat as a user with the root role.");
          } else if (states.values().stream().noneMatch(one -> one.name().equals(member))) {
            found.missing(
                "the learner " + member + ", which fails every health check",
                "Read its log if its status is also unavailable.");
          }
        });
    if (!healthy.isEmpty() && failed.isEmpty()) {
      found.fact(Units.count(healthy.size(), "member") + " passed the health check.");
    }
  }

  private void checkCoverage(Conclusions found) {
    int members = states.size();
    if (listed.isEmpty() && unhealthy.isEmpty() && (members == 1 || members % 2 == 0)) {
      found.missing(
          "whether the cluster has other members",
          "Add --cluster to etcdctl, or add the output of: etcdctl member list");
    }
    // the status has included the applied index and the alarms since 3.4
    if (!alarms.known() && states.values().stream().allMatch(one -> one.appliedIndex() == null)) {
      found.missing(
          "alarms, which this status does not include",
          "Run etcdctl alarm list, and add its output if it prints any.");
    }
  }

  private static void checkMember(MemberState state, Conclusions found) {
    if (state.errors().contains(NO_LEADER)) {
      found.add(error(state.name(), NO_LEADER));
    } else if (!state.errors().isEmpty() && !AlarmRules.isNamedIn(state.errors())) {
      found.add(error(state.name(), state.errors()));
    }
    new SpaceRules(Source.STATUS, found)
        .check(state.name(), state.dbBytes(), state.inUseBytes(), state.quotaBytes());
    KnownBugs.of(Source.STATUS, state.name(), state.version()).ifPresent(found::add);
  }

  private static Problem error(String member, String error) {
    Fault other = error.contains(NO_LEADER) ? Fault.NO_LEADER : Fault.MEMBER_DOWN;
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
      boolean asked =
          healthy.contains(entry.name()) || unhealthy.containsKey(entry.name()) || isDown(entry);
      if (entry.started() && hasStatus() && !hasStatus(entry) && !asked) {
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

  /** jq 1.6 rounds the IDs, so the endpoint counts too. */
  private boolean hasStatus(MemberEntry entry) {
    return states.containsKey(entry.id())
        || states.values().stream().anyMatch(one -> isNamed(entry, one.name()));
  }

  private static boolean isNamed(MemberEntry entry, String member) {
    return member.equals(entry.name())
        || entry.clientUrls().stream().anyMatch(url -> address(url).equals(address(member)));
  }

  private boolean isDown(MemberEntry entry) {
    return !hasStatus(entry)
        && failed().keySet().stream().anyMatch(member -> isNamed(entry, member));
  }

  private void checkQuorum(Conclusions found) {
    long voters = voters().count();
    long down = voters().filter(entry -> !entry.started() || isDown(entry)).count();
    // a leader proves a quorum, whatever could not be reached from here; 3.3 reports no errors
    boolean led =
        !healthy.isEmpty()
            || states.values().stream()
                .anyMatch(
                    one ->
                        one.leader()
                            || (one.appliedIndex() != null && !one.errors().contains(NO_LEADER)));
    if (voters > 0 && 2 * down >= voters && !led) {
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
    } else if (leaders.isEmpty()
        && states.values().stream().noneMatch(one -> one.errors().contains(NO_LEADER))) {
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
      String who =
          states.size() > 2 && states.size() >= listed.size() && unhealthy.isEmpty()
              ? "All " + states.size() + " members"
              : "These " + states.size() + " members";
      found.fact(
          applied.size() == 1
              ? "%s have %s the same entries, up to index %s."
                  .formatted(who, verb, Units.number(Collections.min(applied)))
              : "The members' indexes differ by at most %s, which is normal under load."
                  .formatted(Units.number(newest - Collections.min(applied))));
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
