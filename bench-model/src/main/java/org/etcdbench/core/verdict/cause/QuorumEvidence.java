package org.etcdbench.core.verdict.cause;

import static org.etcdbench.core.util.Units.MS_PER_S;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.util.Median;

/** Whether some members are much slower than the others, and writes wait for them. */
final class QuorumEvidence {
  /** Under load, a write waits for the sync in progress and then for its own. */
  private static final double SERVING_SHARE = 0.4;

  /** A leader with a slow disk synced 84% to 88% of the time under 100 clients. */
  private static final double SYNCING_SHARE = 0.75;

  private final int allRuns;
  private final List<QuorumRun> runs;
  private final SlowMembers slow;

  QuorumEvidence(ScenarioResult result) {
    this.allRuns = result.measuredRuns().size();
    this.runs =
        QuorumRun.of(result).stream()
            .filter(run -> !run.throttled() && !mayBeBusyLeader(run))
            .filter(
                run ->
                    QuorumRun.canWaitFor(result.scenario(), run.run(), neededSyncMs(run.quorum())))
            .toList();
    this.slow = SlowMembers.in(runs.stream().map(QuorumRun::quorum).toList());
  }

  /** The longest sync that every write waits for. Slower followers may take any time. */
  private static double neededSyncMs(Quorum quorum) {
    return quorum.followers().stream()
        .mapToDouble(MemberTiming::syncMs)
        .sorted()
        .limit(quorum.size() - 1L)
        .reduce(quorum.leader().syncMs(), Math::max);
  }

  /**
   * A leader that is short of CPU reports slow syncs too. Its disk counts only if syncs take most
   * of its time, or of a write's.
   */
  private static boolean mayBeBusyLeader(QuorumRun run) {
    MemberTiming leader = run.quorum().leader();
    double syncingSec =
        run.leader()
            .histogram(EtcdMetric.WAL_SYNC.id())
            .map(MetricReading.Histogram::sum)
            .orElse(0.0);
    return SlowMembers.in(List.of(run.quorum())).disks().equals(Set.of(leader.name()))
        && leader.syncMs() < run.latencyMs() / 2
        && syncingSec * MS_PER_S < SYNCING_SHARE * run.leader().elapsed().toMillis();
  }

  /** The members whose disks are a cause; empty if they are not. */
  List<String> slowDiskNames() {
    return slowDisks().isPresent() ? List.copyOf(slow.disks()) : List.of();
  }

  Optional<String> slowDisks() {
    return delayed(slow.disks(), MemberTiming::syncMs, slow::withEqualDistances)
        .map(
            text ->
                "limited by " + (slow.disks().size() == 1 ? "a slow disk" : "slow disks") + text);
  }

  Optional<String> distantMembers() {
    return delayed(slow.distant(), MemberTiming::roundTripMs, slow::withEqualDisks)
        .map(text -> "limited by distance" + text);
  }

  /**
   * The evidence that these members delay writes.
   *
   * @param withoutOtherCause removes the other way of being slow, which could hide this one
   */
  private Optional<String> delayed(
      Set<String> names,
      ToDoubleFunction<MemberTiming> ms,
      UnaryOperator<Quorum> withoutOtherCause) {
    if (names.isEmpty()) {
      return Optional.empty();
    }
    List<QuorumRun> delayed =
        runs.stream()
            .filter(
                run ->
                    slow.costMs(withoutOtherCause.apply(run.quorum()))
                            >= QuorumText.NOTABLE_SHARE * run.latencyMs()
                        || servesSlowly(run, names, ms))
            .toList();
    if (delayed.isEmpty()) {
      return Optional.empty();
    }
    List<String> evidence =
        Median.upper(delayed, Comparator.comparingDouble(QuorumRun::latencyMs))
            .text(slow)
            .clauses();
    return Optional.of(
        (delayed.size() < allRuns ? " in " + delayed.size() + " of " + allRuns + " runs" : "")
            + ": "
            + String.join(", and ", evidence));
  }

  /** A follower outside the quorum still delays the writes that it receives itself. */
  private static boolean servesSlowly(
      QuorumRun run, Set<String> names, ToDoubleFunction<MemberTiming> ms) {
    return run.quorum().followers().stream()
        .anyMatch(
            member ->
                names.contains(member.name())
                    && run.serving().contains(member.name())
                    && ms.applyAsDouble(member) > SERVING_SHARE * run.latencyMs());
  }
}
