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

/**
 * How the voters of a cluster changed between two tests.
 *
 * @param stayed the names of the voters that both have
 * @param left the names of the others in the earlier test, sorted
 * @param joinedSyncMs the mean WAL sync time of the new voters; empty without them or their metrics
 */
public record ActualChange(
    String leader, Set<String> stayed, List<String> left, OptionalDouble joinedSyncMs) {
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
    return later.stream()
        .filter(member -> member.leader() && !earlier.isEmpty())
        .map(leader -> new ActualChange(leader.name(), stayed, left, joinedSyncMs))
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

  /** Whether this member leads. The name of a member that did not exist stands for any new one. */
  public boolean isLedBy(String name) {
    boolean existed = stayed.contains(name) || left.contains(name);
    return existed ? leader.equals(name) : !stayed.contains(leader);
  }
}
