package org.etcdbench.report.util;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Median;

/** CPU use by processes other than the members and the generator. */
public final class OtherProcesses {
  /** Their use includes kernel work for the test, which reaches 7% on an otherwise idle machine. */
  private static final double LIMIT_PCT = 15;

  /** Under a light load, members wait for a CPU only if other processes leave few of them free. */
  private static final double LIGHT_LIMIT_PCT = 30;

  /**
   * With members elsewhere, other processes matter only once the generator may wait for a CPU. The
   * limit also leaves room for local members that were not recognized or monitored.
   */
  private static final double GENERATOR_LIMIT_PCT = 60;

  /** Four times the gentle load. */
  private static final double LIGHT_PER_SEC = 200;

  private OtherProcesses() {}

  /** Their highest use during these tests, without a final period; empty if it was negligible. */
  public static Optional<String> clause(Stream<ScenarioResult> rows) {
    return rows.filter(row -> notableBesideMembersPct(row).isPresent())
        .max(Comparator.comparing(row -> besideMembersPct(row).orElseThrow()))
        .map(
            row ->
                "Other processes used up to "
                    + Math.round(besideMembersPct(row).orElseThrow())
                    + (isPinned(row) ? "% of a member's cores" : "% of the CPU"));
  }

  /**
   * The figure by which to judge or compare these tests: the use of the members' own cores if all
   * tests have it, and otherwise that of the whole machine.
   */
  public static Indicator indicator(Stream<ScenarioResult> rows) {
    return rows.allMatch(OtherProcesses::isPinned)
        ? Indicator.OTHERS_ON_CORES_PCT
        : Indicator.OTHERS_BUSY_PCT;
  }

  private static boolean isPinned(ScenarioResult row) {
    return row.foundCause()
        .filter(cause -> cause.indicator(Indicator.OTHERS_ON_CORES_PCT).isPresent())
        .isPresent();
  }

  /** A sentence on a machine that was busy during the selected tests; empty if it was not. */
  public static Optional<String> warning(
      List<BenchResult> results, Predicate<ScenarioResult> selected) {
    List<ScenarioResult> rows =
        results.stream()
            .filter(OtherProcesses::isKnown)
            .flatMap(result -> result.scenarios().stream())
            .filter(selected)
            .toList();
    return clause(rows.stream())
        .or(() -> generatorClause(rows))
        .map(text -> text + "; run again when the machine is idle.");
  }

  /** Their use during a test of a result; empty if it was too low to change the figures. */
  public static Optional<Double> notablePct(BenchResult result, ScenarioResult row) {
    return notableBesideMembersPct(row)
        .or(() -> notableBesideGeneratorPct(row))
        .filter(any -> isKnown(result));
  }

  /** strace, which simulates slow disks, would count as another process. */
  private static boolean isKnown(BenchResult result) {
    return result.environment().whatIf() == null;
  }

  private static Optional<Double> notableBesideMembersPct(ScenarioResult row) {
    return besideMembersPct(row)
        .filter(pct -> pct > (isLight(row.scenario()) ? LIGHT_LIMIT_PCT : LIMIT_PCT));
  }

  private static Optional<Double> notableBesideGeneratorPct(ScenarioResult row) {
    return Optional.of(besideGeneratorPct(row))
        .filter(pct -> pct > GENERATOR_LIMIT_PCT && besideMembersPct(row).isEmpty());
  }

  private static boolean isLight(Scenario test) {
    return test.load() instanceof OpenLoad open && open.peakPerSec() <= LIGHT_PER_SEC;
  }

  /** Known only if all members are monitored, and run on the generator's machine. */
  private static Optional<Double> besideMembersPct(ScenarioResult row) {
    return row.foundCause().map(cause -> cause.indicators().get(indicator(Stream.of(row))));
  }

  private static Optional<String> generatorClause(List<ScenarioResult> rows) {
    return rows.stream()
        .flatMap(row -> notableBesideGeneratorPct(row).stream())
        .max(Comparator.naturalOrder())
        .map(
            pct ->
                "The generator's machine was busy: other processes used "
                    + Math.round(pct)
                    + "% of its CPUs, which can raise the measured latencies");
  }

  /** The median over the runs on an existing cluster; NaN if it is unknown. */
  private static double besideGeneratorPct(ScenarioResult row) {
    return Median.of(
        row.measuredRuns().stream()
            .filter(run -> !run.keyPrefix().isEmpty())
            .flatMapToDouble(run -> besideGeneratorPct(row.scenario(), run).stream())
            .toArray());
  }

  private static OptionalDouble besideGeneratorPct(Scenario test, RunResult run) {
    Optional<MachineUse> machine = run.observations().flatMap(Observations::machineUse);
    List<GeneratorResult> generator =
        run.measured().stream().flatMap(one -> one.recordedGenerator().stream()).toList();
    double elapsedNs = generator.stream().mapToLong(GeneratorResult::elapsedNs).sum();
    OptionalDouble membersPct = membersPct(test, run);
    if (machine.isEmpty() || elapsedNs == 0 || membersPct.isEmpty()) {
      return OptionalDouble.empty();
    }
    double ownPct =
        PERCENT * generator.stream().mapToLong(GeneratorResult::cpuNs).sum() / elapsedNs
            + membersPct.getAsDouble();
    return OptionalDouble.of(
        machine.get().busyPct()
            - Objects.requireNonNullElse(machine.get().otherRunsPct(), 0.0)
            - ownPct / machine.get().cpus());
  }

  /**
   * The members' CPU use to leave out, in percent of one CPU; empty if it is unknown. A member in a
   * local container looks remote, and a heavy load would make it look like another process, so all
   * members count then. A light load cannot make them fill a machine.
   */
  private static OptionalDouble membersPct(Scenario test, RunResult run) {
    List<MemberMetrics> members = run.observations().map(Observations::members).orElse(List.of());
    List<String> here = run.observations().map(Observations::here).orElse(List.of());
    boolean light = isLight(test);
    boolean allKnown =
        !members.isEmpty()
            && run.before().others().isEmpty()
            && members.stream().allMatch(member -> member.cpuPct().isPresent());
    return light || allKnown
        ? OptionalDouble.of(
            members.stream()
                .filter(member -> !light || here.contains(member.member()))
                .flatMapToDouble(member -> member.cpuPct().stream())
                .sum())
        : OptionalDouble.empty();
  }
}
