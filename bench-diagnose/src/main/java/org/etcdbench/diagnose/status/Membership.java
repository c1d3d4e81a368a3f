package org.etcdbench.diagnose.status;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.diagnose.fault.MembershipChange;
import org.etcdbench.diagnose.status.Observation.Change;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.Listed;
import org.etcdbench.diagnose.status.Observation.Status;
import org.etcdbench.diagnose.status.Timeline.Moment;
import org.etcdbench.diagnose.status.Timeline.Seen;

/** Decides which members belong to the cluster now, and which of them vote. */
final class Membership {
  private final List<Moment> latestLists;
  private final Map<Member, MemberEntry> listed = new LinkedHashMap<>();
  private final Set<Member> left = new HashSet<>();
  private final Set<Set<Member>> versions = new LinkedHashSet<>();
  private final SetMultimap<String, Member> sharedPeerUrls = LinkedHashMultimap.create();

  /** Takes members that have all their observations with an ID. */
  Membership(Timeline timeline, Members members) {
    latestLists = Timeline.latest(timeline.with(Listed.class), Moment::isBefore);
    for (Moment list : latestLists) {
      Set<Member> version = new LinkedHashSet<>();
      for (Listed row : list.output().rows(Listed.class).toList()) {
        version.add(members.of(row));
        // of lists in an unknown order, the one with an unstarted member is worse
        listed.merge(members.of(row), row.entry(), (one, other) -> one.started() ? other : one);
      }
      versions.add(version);
    }
    List<Moment> statuses = Timeline.latest(timeline.with(Status.class), Moment::isRoundsBefore);
    for (Member member : members.all()) {
      List<Moment> sightings = sightings(member);
      if (departures(member, statuses, members)
              .anyMatch(gone -> sightings.stream().allMatch(seen -> seen.isBefore(gone)))
          || isRemoved(member)) {
        left.add(member);
      }
    }
    listed.keySet().removeAll(left);
    latestLists.forEach(list -> findSharedPeerUrls(list, members));
  }

  private void findSharedPeerUrls(Moment list, Members members) {
    SetMultimap<String, Member> holders = LinkedHashMultimap.create();
    for (Listed row : list.output().rows(Listed.class).toList()) {
      if (!left.contains(members.of(row))) {
        row.entry().peerUrls().stream()
            .filter(Addresses::isExact)
            .forEach(url -> holders.put(url, members.of(row)));
      }
    }
    holders.keySet().stream()
        .filter(url -> holders.get(url).size() > 1)
        .forEach(url -> sharedPeerUrls.putAll(url, holders.get(url)));
  }

  /** The peer URLs that several members have in one of the latest lists. */
  SetMultimap<String, Member> sharedPeerUrls() {
    return sharedPeerUrls;
  }

  /** Whether another member runs at this one's peer URL, so that this one cannot. */
  boolean isStale(Member member) {
    return member.all(Status.class).isEmpty()
        && sharedPeerUrls.asMap().values().stream()
            .filter(holders -> holders.contains(member))
            .flatMap(Collection::stream)
            .anyMatch(other -> !other.all(Status.class).isEmpty());
  }

  private static List<Moment> sightings(Member member) {
    return Lists.transform(Timeline.latest(member.all(Observation.class)), Seen::when);
  }

  /** A removed ID never returns, so the order does not matter. */
  private static boolean isRemoved(Member member) {
    return hasChange(member, MembershipChange.REMOVED);
  }

  static boolean wasAdded(Member member) {
    return hasChange(member, MembershipChange.ADDED);
  }

  private static boolean hasChange(Member member, MembershipChange kind) {
    return member.all(Change.class).stream().anyMatch(one -> one.what().kind() == kind);
  }

  /** The outputs that show a cluster without this member. */
  private Stream<Moment> departures(Member member, List<Moment> statuses, Members members) {
    return Stream.concat(
        latestLists.stream()
            .filter(list -> !listed.containsKey(member))
            .filter(
                list ->
                    list.output()
                        .rows(Listed.class)
                        .allMatch(row -> members.mayReplace(members.of(row), member))),
        statuses.stream()
            .filter(
                status ->
                    status
                        .output()
                        .rows(Status.class)
                        .anyMatch(row -> members.isTakenOver(member, row))));
  }

  boolean hasLeft(Member member) {
    return left.contains(member);
  }

  boolean hasList() {
    return !latestLists.isEmpty();
  }

  /** The member's row in the latest list. */
  Optional<MemberEntry> entry(Member member) {
    return Optional.ofNullable(listed.get(member));
  }

  /** Whether the latest list shows the member as unstarted. Only a running one can be promoted. */
  boolean isUnstarted(Member member) {
    return entry(member).filter(row -> !row.started()).isPresent()
        && !hasChange(member, MembershipChange.PROMOTED);
  }

  /** The members of each list that no other follows. Several lists contradict each other. */
  Set<Set<Member>> versions() {
    return versions;
  }

  /** A voter never becomes a learner again, so the order does not matter. */
  static boolean isLearner(Member member) {
    return !asLearner(member, true).isEmpty() && asLearner(member, false).isEmpty();
  }

  /** Whether the member may still have been a learner at this moment. */
  static Predicate<Moment> mayBeLearner(Member member) {
    boolean ever = !asLearner(member, true).isEmpty();
    List<Moment> firstAsVoter =
        Timeline.latest(asLearner(member, false), (one, other) -> other.isBefore(one));
    return moment -> ever && firstAsVoter.stream().noneMatch(voter -> voter.isBefore(moment));
  }

  private static List<Moment> asLearner(Member member, boolean learner) {
    return member.all(Observation.class).stream()
        .filter(one -> showsLearner(one.what()).equals(Optional.of(learner)))
        .map(Seen::when)
        .toList();
  }

  private static Optional<Boolean> showsLearner(Observation row) {
    if (row instanceof Status status) {
      return Optional.of(status.state().learner());
    } else if (row instanceof Listed listed) {
      return Optional.of(listed.entry().learner());
    } else if (row instanceof Change change && change.kind() == MembershipChange.PROMOTED) {
      return Optional.of(false);
    } else if (row instanceof Change change && change.learner()) {
      return Optional.of(true);
    }
    return row instanceof Failure failure && MemberCondition.isLearnersRefusal(failure)
        ? Optional.of(true)
        : Optional.empty();
  }
}
