package org.etcdbench.report.scaleout;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;

/**
 * A valid test of writes, with the timings of its members.
 *
 * @param runs those in which all voters were observed; at least one
 */
public record MeasuredWrites(ScenarioResult row, List<QuorumRun> runs, SlowMembers slow) {
  /**
   * The leader's CPU time for each follower, as a share of that follower's own for the same write.
   * It was between 0.15 and 0.39 in the reference results.
   */
  static final double LEADER_SHARE_PER_FOLLOWER = 0.25;

  /**
   * A follower that uses more for each write is busy with other work, such as reads and watches.
   */
  private static final double MOST_FOLLOWER_CPU_MS = 1;

  public MeasuredWrites {
    runs = List.copyOf(runs);
  }

  /** Empty unless the row is a valid test of plain writes with the metrics of all voters. */
  static Optional<MeasuredWrites> of(ScenarioResult row) {
    List<QuorumRun> runs = isPlainWrite(row) && hasUsableMean(row) ? QuorumRun.of(row) : List.of();
    return runs.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new MeasuredWrites(
                row,
                runs,
                SlowMembers.in(
                    runs.stream()
                        .filter(run -> !run.throttled())
                        .map(QuorumRun::quorum)
                        .toList())));
  }

  static boolean hasUsableMean(ScenarioResult row) {
    return row.verdict().valid() && !row.verdict().withholds(Slo.Figure.MEAN);
  }

  static boolean isPlainWrite(ScenarioResult row) {
    return row.scenario().operation() == Operation.PUT && !row.scenario().partOfAnother();
  }

  /** Writes to the leader first, and of those the lightest load, which has the least queueing. */
  static Comparator<ScenarioResult> mostTellingFirst() {
    return Comparator.<ScenarioResult, Boolean>comparing(
            row -> !row.scenario().target().equals(Target.LEADER))
        .thenComparingDouble(row -> row.clients().orElse(1))
        .thenComparingDouble(ScenarioResult::okPerSec);
  }

  /** The test of a cluster size that shows its members best; empty if none does. */
  static Optional<MeasuredWrites> mostTelling(Stream<ScenarioResult> rows) {
    return rows.filter(MeasuredWrites::isPlainWrite)
        .sorted(mostTellingFirst())
        .flatMap(row -> of(row).stream())
        .filter(test -> !test.throttled())
        .findFirst();
  }

  int members() {
    return row.scenario().members();
  }

  boolean throttled() {
    return runs.stream().anyMatch(QuorumRun::throttled);
  }

  /** A mean over the runs, weighted by their requests like the mean latency of a table. */
  double mean(ToDoubleFunction<QuorumRun> value) {
    return runs.stream().mapToDouble(run -> run.run().ok().count() * value.applyAsDouble(run)).sum()
        / runs.stream().mapToLong(run -> run.run().ok().count()).sum();
  }

  /** The run with the median latency, among those that slow members delayed if there are any. */
  public QuorumRun typicalRun() {
    List<QuorumRun> sorted =
        (delayedRuns().isEmpty() ? runs : delayedRuns())
            .stream().sorted(Comparator.comparingDouble(QuorumRun::latencyMs)).toList();
    return sorted.get(sorted.size() / 2);
  }

  List<QuorumRun> delayedRuns() {
    return runs.stream().filter(run -> run.text(slow).delaysWrites()).toList();
  }

  /** The CPU time that a typical follower uses for each write; 0 if unknown. */
  static double followerCpuMs(QuorumRun run) {
    double[] sorted =
        run.followers().stream()
            .flatMapToDouble(member -> run.cpuMsPerWrite(member).stream())
            .sorted()
            .toArray();
    return sorted.length == 0 ? 0 : Math.min(MOST_FOLLOWER_CPU_MS, sorted[sorted.length / 2]);
  }

  /**
   * What one more member adds to a single write in CPU time: the leader's work for it, and its own
   * if it shares the machine. Two CPUs are assumed to work on it where their number is unknown.
   */
  static double cpuDelayPerMemberMs(QuorumRun run) {
    boolean shared = sharesMachine(run);
    int cpus =
        shared
            ? run.run()
                .observations()
                .flatMap(Observations::machineUse)
                .map(MachineUse::cpus)
                .orElse(2)
            : 2;
    return followerCpuMs(run) * (LEADER_SHARE_PER_FOLLOWER + (shared ? 1 : 0)) / cpus;
  }

  static boolean sharesMachine(QuorumRun run) {
    return run.run().findings().stream()
        .anyMatch(finding -> finding.code() == Finding.Code.SHARED_HOST);
  }
}
