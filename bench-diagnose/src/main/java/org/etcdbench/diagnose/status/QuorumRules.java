package org.etcdbench.diagnose.status;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.binary.PeerTimeouts;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.MetricsDump;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Quorum;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.Page;
import org.etcdbench.diagnose.status.Observation.Status;
import org.etcdbench.diagnose.status.Timeline.Moment;
import org.etcdbench.diagnose.status.Timeline.Seen;

/** Counts the voters that are up, and says how many further failures the cluster survives. */
final class QuorumRules {
  private enum State {
    UP,
    /** Running, but without a leader. */
    CUT_OFF,
    DOWN,
    UNKNOWN
  }

  private final List<MemberCondition> members;
  private final Membership membership;
  private final Conclusions found;

  /** The latest outputs that have the status of several members. */
  private final List<Moment> overviews;

  QuorumRules(
      Timeline timeline, List<MemberCondition> members, Membership membership, Conclusions found) {
    this.members = members;
    this.membership = membership;
    this.found = found;
    this.overviews =
        Timeline.latest(
            timeline.with(Status.class).stream()
                .filter(one -> one.context().allMembers() || one.output().rows().size() > 1)
                .toList(),
            Moment::isBefore);
  }

  void check() {
    List<MemberCondition> voters = voters();
    Multiset<State> states = HashMultiset.create(Lists.transform(voters, this::state));
    boolean complete = membership.hasList() || askedAllMembers();
    int down = states.count(State.DOWN);
    if (!membership.hasList()) {
      members.forEach(this::checkUnlistedPeers);
    }
    if (!hasLeader()) {
      if (complete && down > 0 && 2 * down >= voters.size()) {
        String sentence = down + " of " + voters.size() + " voters do not serve requests.";
        Problem lost =
            Problem.of(
                Fault.QUORUM_LOST, Source.STATUS.onCluster(Signal.VOTERS_DOWN, down, sentence));
        found.add(TlsAdvice.appliesTo(members) ? TlsAdvice.addTo(lost) : lost);
        found.quorum(new Quorum(voters.size(), states.count(State.UP), down, true));
      }
    } else if (complete || voters.size() > 2) {
      new Quorum(
              voters.size(), states.count(State.UP), down + states.count(State.CUT_OFF), complete)
          .report(Source.STATUS, found);
    }
  }

  /** Without a list, a health check may name a member differently than its status does. */
  private List<MemberCondition> voters() {
    List<MemberCondition> known =
        members.stream()
            .filter(
                one ->
                    membership.entry(one.member()).isPresent()
                        || !one.statuses().isEmpty()
                        || (!membership.hasList() && failedStatus(one)))
            .toList();
    return (known.isEmpty() ? members.stream().filter(QuorumRules::wasChecked) : known.stream())
        .filter(one -> !Membership.isLearner(one.member()))
        .toList();
  }

  private static boolean failedStatus(MemberCondition member) {
    return member.member().all(Failure.class).stream()
        .anyMatch(one -> one.what().request() == Observation.Request.STATUS);
  }

  private static boolean wasChecked(MemberCondition member) {
    return !member.passes().isEmpty() || !member.failures().isEmpty();
  }

  /** With stderr, {@code --cluster} names every member that has started. */
  private boolean askedAllMembers() {
    return members.stream()
        .flatMap(member -> member.failures().stream())
        .anyMatch(
            failure ->
                failure.when().context().allMembers()
                    && Timeline.request(failure.what()) == Observation.Request.STATUS);
  }

  private State state(MemberCondition member) {
    if ((!member.failures().isEmpty() && !member.isLeaderless())
        || membership.isStale(member.member())) {
      return State.DOWN;
    }
    if (member.isLeaderless()) {
      return State.CUT_OFF;
    }
    if (member.answers().anyMatch(this::isRecent)) {
      return byPeers(member, true);
    }
    return membership.isUnstarted(member.member()) ? State.DOWN : byPeers(member, false);
  }

  /** Whether no later overview lacks the member, as one does that was saved without stderr. */
  private boolean isRecent(Moment answer) {
    return overviews.stream().noneMatch(answer::isRoundsBefore);
  }

  /** Asks the other members' metrics, unless the member itself has answered since. */
  private State byPeers(MemberCondition member, boolean answered) {
    Set<MemberCondition> connected = new LinkedHashSet<>();
    Set<MemberCondition> unconnected = new LinkedHashSet<>();
    for (MemberCondition peer : members) {
      for (Seen<Page> page : Timeline.latest(peer.member().all(Page.class))) {
        if (!peer.equals(member)
            && isRecent(page.when())
            && member.answers().allMatch(answer -> answer.isBefore(page.when()))) {
          isConnected(page.what(), member.member())
              .ifPresent(active -> (active ? connected : unconnected).add(peer));
        }
      }
    }
    if (connected.stream().anyMatch(peer -> answered || showsUp(peer, member.member()))) {
      return State.UP;
    }
    if (!unconnected.isEmpty()) {
      String sentence =
          "%s %s no connection to %s."
              .formatted(
                  Words.list(unconnected.stream().map(MemberCondition::name).toList()),
                  unconnected.size() == 1 ? "has" : "have",
                  member.name());
      found.add(
          Problem.of(Fault.MEMBER_DOWN, Source.METRICS.on(member.name(), Signal.UP, 0, sentence)));
      return State.DOWN;
    }
    return answered ? State.UP : State.UNKNOWN;
  }

  /** Whether a peer that has an active link to the member would have noticed its silence. */
  private static boolean showsUp(MemberCondition peer, Member member) {
    List<MetricsDump> dumps =
        peer.member().all(Page.class).stream().map(page -> page.what().dump()).toList();
    List<String> versions =
        Stream.concat(
                dumps.stream().flatMap(dump -> dump.version().stream()),
                peer.status().stream().map(status -> status.what().state().version()))
            .filter(version -> !version.isEmpty())
            .toList();
    return (!versions.isEmpty() && versions.stream().allMatch(PeerTimeouts::applyIn))
        || MetricsDump.recentSenders(dumps).stream()
            .map(Addresses::key)
            .anyMatch(member.id().map(Addresses::key).orElseThrow()::equals);
  }

  /** A removed peer stays in the metrics until the member restarts. */
  private void checkUnlistedPeers(MemberCondition member) {
    Set<String> known =
        members.stream()
            .flatMap(one -> one.member().id().stream())
            .map(Addresses::key)
            .collect(Collectors.toSet());
    Timeline.latest(member.member().all(Page.class)).stream()
        .flatMap(page -> page.what().dump().activePeers().entrySet().stream())
        .filter(link -> !link.getValue() && !known.contains(Addresses.key(link.getKey())))
        .forEach(
            link ->
                found.missing(
                    "whether member "
                        + link.getKey()
                        + ", to which a peer has no connection, is down or was removed",
                    "Add the output of: etcdctl member list"));
  }

  /** etcd exports no series for a peer that it has not reached since its start. */
  private static Optional<Boolean> isConnected(Page page, Member peer) {
    Map<String, Boolean> links = page.dump().activePeers();
    return peer.id()
        .filter(id -> !links.isEmpty())
        .map(
            id ->
                links.entrySet().stream()
                    .anyMatch(
                        link ->
                            link.getValue()
                                && Addresses.key(link.getKey()).equals(Addresses.key(id))));
  }

  /** A leader proves a quorum, whatever could not be reached from here. */
  private boolean hasLeader() {
    List<Moment> failures =
        members.stream().flatMap(one -> one.failures().stream()).map(Seen::when).toList();
    return members.stream()
        .flatMap(QuorumRules::signsOfLeader)
        .anyMatch(sign -> failures.stream().noneMatch(sign::isRoundsBefore));
  }

  private static Stream<Moment> signsOfLeader(MemberCondition member) {
    if (member.isLeaderless()) {
      return Stream.empty();
    }
    return Stream.of(
            member.passes().stream().filter(pass -> member.failures().isEmpty()).map(Seen::when),
            member.currentStatus().stream()
                .filter(status -> status.what().state().provesLeader())
                .map(Seen::when),
            Timeline.latest(member.member().all(Page.class)).stream()
                .filter(page -> page.what().dump().hasLeader())
                .map(Seen::when))
        .flatMap(Function.identity());
  }
}
