package org.etcdbench.diagnose.status;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.HealthyCluster;
import org.etcdbench.diagnose.fault.Severity;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.rules.MetricsDump;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Quorum;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.rules.SpaceRules;
import org.etcdbench.diagnose.status.Observation.LogLines;
import org.etcdbench.diagnose.status.Observation.Page;
import org.etcdbench.diagnose.status.Observation.Status;
import org.etcdbench.diagnose.status.Timeline.Moment;
import org.etcdbench.diagnose.status.Timeline.Seen;

/**
 * Judges the latest state that the outputs of etcdctl or running members show, and reports earlier
 * states as history. Where nothing orders two states, the worse one stands.
 */
public final class StatusRules {
  private final Timeline timeline;
  private final Members members;

  /** The members that have not left. */
  private final List<MemberCondition> current;

  /** Takes the outputs in the order in which they were read. */
  StatusRules(List<Output> outputs) {
    this.timeline = new Timeline(outputs);
    this.members = new Members(timeline);
    this.current =
        members.all().stream()
            .filter(member -> !members.membership().hasLeft(member))
            .map(MemberCondition::of)
            .toList();
  }

  /** The problems in the status of members that responded, without notes. */
  public static List<Problem> problems(List<MemberStatus> statuses) {
    List<Observation> rows =
        statuses.stream()
            .filter(MemberStatus::answered)
            .<Observation>map(status -> new Status(MemberState.of(status), null))
            .toList();
    Conclusions found = new Conclusions();
    new StatusRules(List.of(new Output(Context.live(Instant.EPOCH), rows))).check(found);
    return found.problems().stream().filter(one -> one.severity() != Severity.NOTE).toList();
  }

  /** Whether any member's status is known. */
  boolean hasStatus() {
    return !timeline.with(Status.class).isEmpty();
  }

  /** The names of the members that have not left, in alphabetical order. */
  List<String> memberNames() {
    return current.stream()
        .map(one -> one.member().listedName().orElse(one.name()))
        .sorted()
        .toList();
  }

  List<String> memberIds() {
    return current.stream().flatMap(one -> one.member().id().stream()).toList();
  }

  List<String> memberAddresses() {
    return current.stream().map(MemberCondition::name).toList();
  }

  /** Whether a later status of its member, or its removal, has made a dump's gauges history. */
  boolean isOutdated(MetricsDump dump) {
    for (Member member : members.all()) {
      for (Seen<Page> page : member.all(Page.class)) {
        if (page.what().dump().values().equals(dump.values())) {
          return members.membership().hasLeft(member)
              || new MemberRules(MemberCondition.of(member), new Conclusions())
                  .hasLaterStatus(page);
        }
      }
    }
    return false;
  }

  /** Adds the problems, and returns whether the cluster was in order after all log lines. */
  boolean check(Conclusions found) {
    List<List<MemberCondition>> clusters = clusters(found);
    List<HashRules> hashes = clusters.stream().map(cluster -> check(cluster, found)).toList();
    AlarmRules alarms = new AlarmRules(timeline, members);
    boolean alarmed =
        alarms.check(moment -> hashes.stream().allMatch(one -> one.equalAfter(moment)), found);
    if (hasStatus() && !alarms.known()) {
      found.missing(
          "alarms, which this status does not include",
          "Run etcdctl alarm list, and add its output if it prints any.");
    }
    if (clusters.size() == 1 && members.membership().versions().size() <= 1) {
      new QuorumRules(timeline, current, members.membership(), found).check();
    }
    new HealthRules(found).check(current);
    new AdditionRules(timeline, current, members.membership(), found).check();
    new ListRules(current, members.membership(), found).check();
    departures(found);
    if (timeline.wentBack()) {
      found.missing(
          "whether the cluster was restored or rebuilt. A later status has lower terms or indexes, and so counts as earlier",
          "If it was, pass only the output since then.");
    }
    return !alarmed
        && alarms.known()
        && found.quorum().filter(Quorum::isWhole).isPresent()
        && followsLogs(member -> member.status().stream().map(Seen::when));
  }

  /**
   * What the outputs say about the members that logs name; empty unless all voters are healthy.
   * Call it after {@link #check}.
   */
  Optional<HealthyCluster> healthyCluster(Conclusions found) {
    if (found.quorum().filter(Quorum::isWhole).isEmpty()) {
      return Optional.empty();
    }
    Membership membership = members.membership();
    return Optional.of(
        new HealthyCluster(
            id -> members.withId(id).map(membership::hasLeft).orElse(membership.hasList()),
            id -> members.withId(id).filter(this::isUp).isPresent(),
            id -> members.withId(id).filter(Membership::wasAdded).isPresent(),
            membership.hasList()
                && current.stream().noneMatch(one -> Membership.isLearner(one.member())),
            followsLogs(MemberCondition::answers)));
  }

  private boolean isUp(Member member) {
    return current.stream()
        .filter(one -> one.member().equals(member))
        .anyMatch(one -> one.failures().isEmpty() && one.answers().findAny().isPresent());
  }

  private HashRules check(List<MemberCondition> cluster, Conclusions found) {
    Map<Member, Seen<Status>> statuses = new LinkedHashMap<>();
    Map<String, Long> sizes = new LinkedHashMap<>();
    for (MemberCondition member : cluster) {
      MemberRules rules = new MemberRules(member, found);
      rules.check();
      member.currentStatus().ifPresent(status -> statuses.put(member.member(), status));
      member
          .currentStatus()
          .filter(status -> !rules.hasLaterSize(status))
          .ifPresent(status -> sizes.put(member.name(), status.what().state().dbBytes()));
    }
    boolean everyMember = statuses.size() == cluster.size();
    MembershipRules membership = new MembershipRules(cluster, members.membership(), found);
    membership.check();
    new LearnerRules(cluster, found).check(membership.voters(), members.membership().hasList());
    new LeaderRules(cluster, found).check(everyMember && members.membership().hasList());
    new ProgressRules(statuses, found).check(everyMember);
    new SpaceRules(Source.STATUS, found).compare(sizes);
    HashRules hashes = new HashRules(cluster, found);
    hashes.check(membership.voters());
    return hashes;
  }

  /**
   * Members are compared only within their cluster. Those of no known one count for the largest.
   */
  private List<List<MemberCondition>> clusters(Conclusions found) {
    ListMultimap<String, MemberCondition> byId =
        MultimapBuilder.treeKeys().arrayListValues().build();
    current.forEach(one -> one.member().clusterId().ifPresent(id -> byId.put(id, one)));
    if (byId.keySet().size() < 2) {
      return List.of(current);
    }
    found.add(mismatch(byId));
    String largest =
        Collections.max(byId.keySet(), Comparator.comparingInt(id -> byId.get(id).size()));
    current.stream()
        .filter(one -> one.member().clusterId().isEmpty())
        .forEach(one -> byId.put(largest, one));
    return byId.keySet().stream().map(byId::get).toList();
  }

  /** Kubernetes may keep its events in a second cluster, whose outputs are then separate. */
  private Problem mismatch(ListMultimap<String, MemberCondition> byId) {
    Set<String> whole = new HashSet<>();
    boolean mixed = false;
    for (Moment moment : timeline.with(Status.class)) {
      List<String> ids =
          moment
              .output()
              .rows(Status.class)
              .flatMap(row -> members.of(row).clusterId().stream())
              .toList();
      mixed |= Set.copyOf(ids).size() > 1;
      if (ids.size() > 1) {
        whole.addAll(ids);
      }
    }
    String each =
        byId.asMap().entrySet().stream()
            .map(
                one ->
                    one.getKey()
                        + " on "
                        + Words.list(one.getValue().stream().map(MemberCondition::name).toList()))
            .collect(Collectors.joining("; "));
    Problem problem =
        Problem.of(
            Fault.CLUSTER_MISMATCH,
            Source.STATUS.onCluster(
                Signal.CLUSTER_IDS, byId.keySet().size(), "The cluster IDs differ: " + each + "."));
    return mixed || !whole.containsAll(byId.keySet())
        ? problem
        : problem
            .as(Severity.WARNING)
            .titled("the evidence comes from several clusters")
            .advising("If they are meant to be separate, diagnose each by itself.");
  }

  private void departures(Conclusions found) {
    for (Member member : members.all()) {
      if (members.membership().hasLeft(member)) {
        String id = member.id().orElseThrow();
        String sentence =
            "Member "
                + id
                + member.listedName().map(name -> " (" + name + ")").orElse("")
                + " has left the cluster.";
        found.add(Problem.of(Fault.RESOLVED, Source.STATUS.on(id, Signal.UP, 0, sentence)));
      }
    }
  }

  private boolean followsLogs(Function<MemberCondition, Stream<Moment>> answers) {
    List<Moment> logs = timeline.with(LogLines.class);
    return current.stream()
        .allMatch(
            member ->
                answers
                    .apply(member)
                    .anyMatch(answer -> logs.stream().allMatch(log -> log.isBefore(answer))));
  }
}
