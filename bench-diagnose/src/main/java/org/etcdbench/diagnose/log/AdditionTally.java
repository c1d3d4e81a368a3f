package org.etcdbench.diagnose.log;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLevel;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.diagnose.fault.DefaultIds;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.HealthyCluster;
import org.etcdbench.diagnose.fault.MembershipChange;
import org.etcdbench.diagnose.fault.RefusedChange;
import org.etcdbench.diagnose.fault.RelatedLogs;
import org.etcdbench.diagnose.fault.Symptom;
import org.etcdbench.diagnose.fault.UnstartedMember;
import org.etcdbench.diagnose.log.LogClock.Place;
import org.etcdbench.diagnose.log.result.LogFault;

/**
 * Collects the failed member additions of all logs. A success counts for the logs of its cluster.
 */
final class AdditionTally {
  /** kubeadm retries twice a second for two minutes. Beyond this, the oldest lines are dropped. */
  private static final int MAX_REFUSALS = 1000;

  private static final int MAX_IDS = 10_000;

  /** The learner's ID, in the text log of 3.4 and in the output of kubeadm. */
  private static final Pattern LEARNER =
      Pattern.compile("(?:learner |member | member-id=)([0-9a-f]{8,16})\\b");

  /**
   * A new member that never connected to the one that logged its addition.
   *
   * @param url its first peer URL; empty if the line lacks it
   */
  record Unstarted(
      String loggedBy, String id, String url, UnstartedMember kind, LogEntry entry, Place place) {}

  private record Refusal(String loggedBy, RefusedChange kind, LogEntry entry, Place place) {}

  private record Change(String loggedBy, MembershipChange kind) {}

  /** The log with a removal, and whether the line names a writer other than the removed member. */
  private record Witness(String log, boolean otherId) {}

  private final Deque<Refusal> refusals = new ArrayDeque<>();
  private final List<Unstarted> unstarted = new ArrayList<>();
  private final Map<Change, Place> lastChanges = new HashMap<>();

  /** The members that connected to any other, or were removed. */
  private final Set<String> settled = new HashSet<>();

  /** The members that logged the removal of each ID. */
  private final SetMultimap<String, Witness> removals = HashMultimap.create();

  /** Whether any member's log has the level at which a success is logged. */
  private boolean hasInfo;

  void sawLevel(LogLevel level) {
    hasInfo |= !level.isAtLeast(LogLevel.WARNING);
  }

  void refused(String member, RefusedChange kind, LogEntry entry, Place place) {
    if (refusals.size() == MAX_REFUSALS) {
      refusals.removeFirst();
    }
    refusals.add(new Refusal(member, kind, entry, place));
  }

  void changed(String member, MembershipChange change, Place place) {
    lastChanges.merge(
        new Change(member, change), place, (last, next) -> last.isAfter(next) ? last : next);
  }

  private boolean isEnded(Refusal refusal, RelatedLogs related) {
    return lastChanges.entrySet().stream()
        .filter(last -> refusal.kind().isEndedBy(last.getKey().kind()))
        .filter(last -> last.getValue().isAfter(refusal.place()))
        .anyMatch(last -> related.countsFor(last.getKey().loggedBy(), refusal.loggedBy()));
  }

  /** Takes a change that a starting member repeats, as it does one kind of refusal. */
  void replayed(String member, MembershipChange change, Place place) {
    refusals.removeIf(
        one ->
            one.loggedBy().equals(member)
                && one.kind() == RefusedChange.LEARNER_LIMIT
                && one.kind().isEndedBy(change)
                && place.isAfter(one.place()));
  }

  /** Records that a program such as k3s has got its own member into the cluster. */
  void joined(String member, Place place) {
    refusals.removeIf(
        one ->
            one.loggedBy().equals(member) && one.entry().foreign() && !one.place().isAfter(place));
  }

  void settled(String id) {
    if (settled.size() < MAX_IDS) {
      settled.add(id);
    }
  }

  void removed(String member, String writerId, String id) {
    if (removals.size() < MAX_IDS) {
      removals.put(id, new Witness(member, !writerId.isEmpty() && !writerId.equals(id)));
    }
  }

  /** Whether another member logged the removal of this ID, or of any if the ID is empty. */
  boolean wasRemoved(String member, String id, RelatedLogs related) {
    return (id.isEmpty() ? removals.values() : removals.get(id))
        .stream()
            .filter(
                one ->
                    (!id.isEmpty() && !DefaultIds.include(id))
                        || related.countsFor(one.log(), member))
            .anyMatch(one -> one.otherId() || !one.log().equals(member));
  }

  void unstarted(Unstarted member) {
    unstarted.add(member);
  }

  /**
   * One fault for each unstarted member, and then for each kind of refusal, which it may explain.
   */
  List<LogFault> finish(Function<String, HealthyCluster> clusters, RelatedLogs related) {
    unstarted.removeIf(one -> isOver(one, clusters.apply(one.loggedBy())));
    refusals.removeIf(one -> isEnded(one, related) || isOver(one, clusters.apply(one.loggedBy())));
    Map<String, List<Unstarted>> byId =
        unstarted.stream()
            .filter(one -> !settled.contains(one.id()))
            .sorted(Comparator.comparing(Unstarted::kind))
            .collect(Collectors.groupingBy(Unstarted::id, LinkedHashMap::new, Collectors.toList()));
    Map<RefusedChange, List<Refusal>> byKind =
        refusals.stream()
            .collect(Collectors.groupingBy(Refusal::kind, TreeMap::new, Collectors.toList()));
    return Stream.concat(
            byId.values().stream().map(AdditionTally::ofMember),
            byKind.values().stream().map(lines -> ofRefusals(lines, related)))
        .toList();
  }

  /** The loss of the quorum remains a problem after it has ended. */
  private static boolean isOver(Unstarted member, HealthyCluster healthy) {
    return healthy.followsLogs()
        && member.kind() != UnstartedMember.QUORUM_LOST
        && healthy.isUp().or(healthy.hasLeft()).test(member.id());
  }

  private static boolean isOver(Refusal refusal, HealthyCluster healthy) {
    return healthy.followsLogs() && refusal.kind().needsLearner() && healthy.hasOnlyVoters();
  }

  private static LogFault ofMember(List<Unstarted> lines) {
    Unstarted worst = lines.get(0);
    String place =
        worst.url().isEmpty() ? "" : " at " + LogQuotes.printable(LogQuotes.shareable(worst.url()));
    return new LogFault(
        Fault.MEMBERSHIP.code(),
        worst.kind().title() + " (" + worst.id() + place + ")",
        LogQuotes.excerpt(LogTexts.inFull(worst.entry())),
        false,
        lines.stream()
            .map(one -> new LogFault.Member(one.loggedBy(), 1, one.place().at(), one.place().at()))
            .toList(),
        false,
        worst.kind() == UnstartedMember.QUORUM_LOST,
        worst.kind().advice());
  }

  private LogFault ofRefusals(List<Refusal> lines, RelatedLogs related) {
    Symptom usual = lines.get(0).kind().symptom();
    Symptom general =
        (hasInfo || lines.get(0).entry().foreign())
            ? usual
            : usual.advising(
                usual.advice()
                    + " This log has no info lines, so it cannot show whether a retry succeeded.");
    Symptom symptom =
        lines.stream()
            .filter(one -> one.kind() == RefusedChange.PROMOTION)
            .flatMap(one -> LEARNER.matcher(LogTexts.inFull(one.entry())).results())
            .findFirst()
            .map(id -> general.titled(general.title() + " (" + id.group(1) + ")"))
            .orElse(general);
    FaultTally fault = new FaultTally();
    lines.forEach(
        one -> fault.add(one.loggedBy(), new FaultLine(symptom, one.entry(), one.place())));
    return fault.finish(related).get(0);
  }
}
