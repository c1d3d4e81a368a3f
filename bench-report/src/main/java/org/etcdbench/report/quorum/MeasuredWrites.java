package org.etcdbench.report.quorum;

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
import org.etcdbench.core.util.Median;

/**
 * A valid test of writes, with the timings of its members.
 *
 * @param runs those in which all voters were observed; at least one
 */
public record MeasuredWrites(ScenarioResult row, List<QuorumRun> runs, SlowMembers slow) {
  /**
   * The leader's CPU time for each follower, as a share of that follower's own for the same write,
   * under a light load. Measurements gave 0.18 to 0.55.
   */
  public static final double LEADER_SHARE_PER_FOLLOWER = 0.25;

  /** Caps the CPU time per write. Any excess is due to other work, such as reads and watches. */
  private static final double MAX_FOLLOWER_CPU_MS = 1;

  public MeasuredWrites {
    runs = List.copyOf(runs);
  }

  /** Empty unless the row is a valid test of plain writes with the metrics of all voters. */
  public static Optional<MeasuredWrites> of(ScenarioResult row) {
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

  public static boolean hasUsableMean(ScenarioResult row) {
    return row.verdict().valid() && !row.verdict().withholds(Slo.Figure.MEAN);
  }

  static boolean isPlainWrite(ScenarioResult row) {
    return row.scenario().operation() == Operation.PUT && !row.scenario().partOfAnother();
  }

  public static boolean writesToLeader(ScenarioResult row) {
    return isPlainWrite(row) && row.scenario().target().equals(Target.LEADER);
  }

  /** Orders writes to the leader first, then by ascending load, since light loads queue least. */
  public static Comparator<ScenarioResult> representativeFirst() {
    return Comparator.<ScenarioResult, Boolean>comparing(
            row -> !row.scenario().target().equals(Target.LEADER))
        .thenComparingDouble(row -> row.clients().orElse(1))
        .thenComparingDouble(ScenarioResult::okPerSec);
  }

  /** The unthrottled write test that best reflects member timings; empty if there is none. */
  public static Optional<MeasuredWrites> mostRepresentative(Stream<ScenarioResult> rows) {
    return rows.filter(MeasuredWrites::isPlainWrite)
        .sorted(representativeFirst())
        .flatMap(row -> of(row).stream())
        .filter(test -> !test.throttled())
        .findFirst();
  }

  int members() {
    return row.scenario().members();
  }

  public boolean throttled() {
    return runs.stream().anyMatch(QuorumRun::throttled);
  }

  /** The mean over runs, weighted by request count like the mean latency in reports. */
  public double mean(ToDoubleFunction<QuorumRun> value) {
    return runs.stream().mapToDouble(run -> run.run().ok().count() * value.applyAsDouble(run)).sum()
        / runs.stream().mapToLong(run -> run.run().ok().count()).sum();
  }

  /** The run with the median latency, among those that slow members delayed if there are any. */
  public QuorumRun typicalRun() {
    List<QuorumRun> delayed = delayedRuns();
    return Median.upper(
        delayed.isEmpty() ? runs : delayed, Comparator.comparingDouble(QuorumRun::latencyMs));
  }

  List<QuorumRun> delayedRuns() {
    return runs.stream().filter(run -> run.text(slow).delaysWrites()).toList();
  }

  /** The CPU time that a typical follower uses for each write; 0 if unknown. */
  public static double followerCpuMs(QuorumRun run) {
    double[] cpuMs =
        run.followers().stream()
            .flatMapToDouble(member -> run.cpuMsPerWrite(member).stream())
            .toArray();
    return cpuMs.length == 0 ? 0 : Math.min(MAX_FOLLOWER_CPU_MS, Median.upper(cpuMs));
  }

  /**
   * The CPU delay that one more member adds to a write: the leader's extra work, plus the member's
   * own if it shares the machine. Assumes two CPUs if the count is unknown.
   */
  public static double cpuDelayPerMemberMs(QuorumRun run) {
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

  public static boolean sharesMachine(QuorumRun run) {
    return run.run().findings().stream()
        .anyMatch(finding -> finding.code() == Finding.Code.SHARED_HOST);
  }
}
