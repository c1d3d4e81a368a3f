package org.etcdbench.core.run.benchmark;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.scenario.MeasuredRun;
import org.etcdbench.core.util.Units;

/**
 * Corrects the figures that simultaneous runs can only measure together: the CPU time of the
 * generator's process, and that of the whole machine.
 */
final class SharedMachine {

  /** Above this, members wait for a CPU often enough to lose part of their quota. */
  private static final double BUSY_LIMIT_PCT = 90;

  private final List<MeasuredRun> runs;

  private final boolean isolated;

  /** Creates the correction for runs that were supposed to be {@code isolated}, or to compete. */
  SharedMachine(List<MeasuredRun> runs, boolean isolated) {
    this.isolated = isolated;
    this.runs = List.copyOf(runs);
  }

  /** The run with its own part of the generator's CPU time, in proportion to its requests. */
  MeasuredRun apportioned(MeasuredRun measured) {
    double allRequests = runs.stream().mapToDouble(other -> requests(other.run())).sum();
    double share = allRequests == 0 ? 1 : requests(measured.run()) / allRequests;
    double otherRunsPct =
        (1 - share) * generatorPct(measured.run())
            + runs.stream().mapToDouble(other -> membersPct(other.run())).sum()
            - membersPct(measured.run());
    MeasuredRun own = measured.each(run -> apportioned(run, share, otherRunsPct));
    return interference(measured.run()).filter(finding -> isolated).map(own::with).orElse(own);
  }

  private static RunResult apportioned(RunResult run, double share, double otherRunsPct) {
    return run.with(
        run.iterations().stream().map(iteration -> apportioned(iteration, share)).toList(),
        run.observations().map(seen -> withOtherRuns(seen, otherRunsPct)).orElse(null),
        run.findings());
  }

  private static IterationResult apportioned(IterationResult iteration, double share) {
    return iteration
        .recordedGenerator()
        .map(all -> iteration.with(all.withCpuNs(Math.round(all.cpuNs() * share))))
        .orElse(iteration);
  }

  private static Observations withOtherRuns(Observations seen, double otherRunsPct) {
    MachineUse machine =
        seen.machineUse()
            .map(
                all ->
                    new MachineUse(
                        all.cpus(), all.busyPct(), all.stolenPct(), otherRunsPct / all.cpus()))
            .orElse(null);
    return new Observations(
        seen.members(),
        seen.logs(),
        seen.pauses(),
        machine,
        seen.serverCount(),
        seen.membersHere(),
        seen.roundTrips(),
        seen.calls(),
        seen.probeReads(),
        seen.probeReadsByMember());
  }

  private static Optional<Finding> interference(RunResult run) {
    return run.observations()
        .flatMap(Observations::machineUse)
        .filter(machine -> machine.busyPct() + machine.stolenPct() > BUSY_LIMIT_PCT)
        .map(
            machine ->
                new Finding(
                    Finding.Code.CLUSTERS_INTERFERED,
                    String.format(
                        Locale.ROOT,
                        "the machine was more than %.0f%% busy while several clusters were under load, so they may have slowed each other; stop other processes or use -p pairing=alternating",
                        BUSY_LIMIT_PCT)));
  }

  private static double requests(RunResult run) {
    return generator(run).mapToLong(GeneratorResult::requests).sum();
  }

  /** In percent of one CPU, like {@link #membersPct}. */
  private static double generatorPct(RunResult run) {
    return generator(run)
        .mapToDouble(GeneratorResult::cpuPct)
        .filter(Double::isFinite)
        .average()
        .orElse(0);
  }

  private static Stream<GeneratorResult> generator(RunResult run) {
    return run.measured().stream().flatMap(iteration -> iteration.recordedGenerator().stream());
  }

  private static double membersPct(RunResult run) {
    return run.observations().stream()
        .flatMap(seen -> seen.members().stream())
        .mapToDouble(member -> member.cpuPct().orElseGet(() -> kernelPct(member, run)))
        .sum();
  }

  /** For a member that was not scraped; 0 if the kernel's figure is unknown too. */
  private static double kernelPct(MemberMetrics member, RunResult run) {
    double loadSeconds =
        generator(run).mapToLong(GeneratorResult::elapsedNs).sum() / Units.NS_PER_S;
    return member
        .counter(MemberMetrics.CPU_RAN)
        .filter(ran -> loadSeconds > 0)
        .map(ran -> 100 * ran.increase() / loadSeconds)
        .orElse(0.0);
  }
}
