package org.etcdbench.report.scaleout;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.SlowMembers;

/**
 * How the voters of a cluster changed between two tests.
 *
 * @param stayed the names of the voters that both have
 * @param left the names of the others in the earlier test, sorted
 * @param joinedSyncMs the mean WAL sync time of the new voters; empty without them or their metrics
 * @param slow the names of the slow or distant voters in the later test
 */
public record ActualChange(
    String leader,
    boolean leaderMoved,
    Set<String> stayed,
    List<String> left,
    OptionalDouble joinedSyncMs,
    Set<String> slow) {
  /** Empty unless both tests recorded their members. */
  public static Optional<ActualChange> between(ScenarioResult before, ScenarioResult after) {
    List<MemberStatus> earlier = voters(before);
    List<MemberStatus> later = voters(after);
    // a replacement can keep the name, but not the ID; a cluster that was rebuilt keeps no ID
    Set<String> byId = shared(earlier, later, MemberStatus::id);
    Set<String> stayed = byId.isEmpty() ? shared(earlier, later, MemberStatus::name) : byId;
    List<String> left =
        earlier.stream()
            .map(MemberStatus::name)
            .filter(name -> !stayed.contains(name))
            .sorted()
            .toList();
    OptionalDouble joinedSyncMs =
        QuorumRun.of(after).stream()
            .flatMap(run -> run.quorum().inOrder().stream())
            .filter(member -> !stayed.contains(member.name()))
            .mapToDouble(MemberTiming::syncMs)
            .average();
    Set<String> slow =
        SlowMembers.in(QuorumRun.of(after).stream().map(QuorumRun::quorum).toList()).names();
    return later.stream()
        .filter(member -> member.leader() && !earlier.isEmpty())
        .map(
            leader ->
                new ActualChange(
                    leader.name(),
                    earlier.stream()
                        .noneMatch(one -> one.leader() && one.name().equals(leader.name())),
                    stayed,
                    left,
                    joinedSyncMs,
                    slow))
        .findFirst();
  }

  private static List<MemberStatus> voters(ScenarioResult row) {
    return row.measuredRuns().stream()
        .limit(1)
        .flatMap(run -> run.before().answered().stream())
        .filter(member -> !member.learner())
        .toList();
  }

  private static Set<String> shared(
      List<MemberStatus> earlier, List<MemberStatus> later, Function<MemberStatus, String> key) {
    Set<String> keys = later.stream().map(key).collect(Collectors.toSet());
    return earlier.stream()
        .filter(member -> keys.contains(key.apply(member)))
        .map(MemberStatus::name)
        .collect(Collectors.toSet());
  }

  /** The members that left, except those that a replacement was meant to improve. */
  List<String> left(Forecast.Members assumed) {
    return left.stream().filter(name -> !assumed.improved().contains(name)).toList();
  }

  /** The members that were assumed to become like the others, and did not. */
  List<String> stillSlow(Forecast.Members assumed) {
    return assumed.improved().stream().filter(slow::contains).toList();
  }

  /** Whether this member leads. The name of a member that did not exist stands for any new one. */
  public boolean isLedBy(String name) {
    boolean existed = stayed.contains(name) || left.contains(name);
    return existed ? leader.equals(name) : !stayed.contains(leader);
  }
}
