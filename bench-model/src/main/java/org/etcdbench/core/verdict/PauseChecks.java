package org.etcdbench.core.verdict;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.OpenLoad;

/** Reports the generator's pauses, and invalidates a closed load whose throughput they reduced. */
final class PauseChecks {
  /** Shorter pauses are normal on any machine. */
  static final long NOTABLE_NS = 10_000_000;

  /** The shortest delay that the pause meter counts. */
  private static final long FLOOR_NS = 1_000_000;

  /**
   * Members on the generator's machine make it wait for a CPU, which does not reduce their
   * throughput. A longer pause has another cause.
   */
  private static final long SHARED_HOST_FLOOR_NS = 100_000_000;

  /** On a machine with idle CPU time, the generator rarely waits longer than this for a CPU. */
  private static final long IDLE_HOST_FLOOR_NS = 10_000_000;

  private static final int P99 = 99;

  private PauseChecks() {}

  /** Empty if there are no members, because the figures then describe the generator anyway. */
  static List<DelayEffect> effects(ScenarioResult row) {
    if (row.runs().stream()
        .flatMap(run -> run.findings().stream())
        .anyMatch(finding -> finding.code() == Code.NO_MEMBERS)) {
      return List.of();
    }
    long floorNs = floorNs(row);
    return List.of(new PauseEffect(row, floorNs), new LongestPauseEffect(row, floorNs));
  }

  private static long floorNs(ScenarioResult row) {
    if (row.runs().stream().noneMatch(RunResult::sharedGeneratorsHost)) {
      return FLOOR_NS;
    }
    if (row.scenario().load() instanceof OpenLoad) {
      // whatever its cause, a pause delays all requests that are due, as a start delay does
      return NOTABLE_NS;
    }
    // members cannot have caused pauses during which the CPUs were idle
    double lostShare = new PauseEffect(row, IDLE_HOST_FLOOR_NS).shareOfMean();
    return lostShare > GeneratorChecks.MATERIAL_SHARE && idleShares(row).min().orElse(0) > lostShare
        ? IDLE_HOST_FLOOR_NS
        : SHARED_HOST_FLOOR_NS;
  }

  /** For each run, the share of time in which the CPUs of the generator's machine were idle. */
  static DoubleStream idleShares(ScenarioResult row) {
    return row.runs().stream()
        .flatMap(run -> run.observations().flatMap(Observations::machineUse).stream())
        .mapToDouble(use -> 1 - (use.busyPct() + use.stolenPct()) / 100);
  }

  /** Empty if no pause was notable. */
  static Optional<Finding> of(ScenarioResult row) {
    double lostShare =
        row.scenario().load() instanceof OpenLoad
            ? 0
            : effects(row).stream().mapToDouble(DelayEffect::shareOfMean).max().orElse(0);
    if (lostShare > GeneratorChecks.MATERIAL_SHARE) {
      return Optional.of(
          new Finding(
              Code.GENERATOR_LIMITED,
              String.format(
                  Locale.ROOT,
                  "pauses of the load generator reduced throughput by an estimated %.0f%% (limit %.0f%%); %s",
                  100 * lostShare,
                  100 * GeneratorChecks.MATERIAL_SHARE,
                  evidence(row))));
    }
    return row.runs().stream().anyMatch(PauseChecks::hasLongOne)
        ? Optional.of(new Finding(Code.GENERATOR_PAUSED, evidence(row)))
        : Optional.empty();
  }

  private static String evidence(ScenarioResult row) {
    RunResult most = worst(row, PauseChecks::pausedPct);
    RunResult longest = worst(row, GeneratorPauses::longestNs);
    GeneratorPauses pauses = PauseEffect.pauses(most).orElseThrow();
    return String.format(
        Locale.ROOT,
        "in run %d the load generator was paused for %.2f%% of the time, including %.2f%% for garbage collection; the longest pause was %.1f ms, in run %d (p99 latency %.1f ms)",
        most.run(),
        pausedPct(pauses),
        pauses.gcPct(),
        PauseEffect.pauses(longest).orElseThrow().longestNs() / NS_PER_MS,
        longest.run(),
        longest.ok().percentileNs(P99) / NS_PER_MS);
  }

  private static RunResult worst(ScenarioResult row, ToDoubleFunction<GeneratorPauses> measure) {
    return row.runs().stream()
        .filter(run -> PauseEffect.pauses(run).isPresent())
        .max(
            Comparator.comparingDouble(
                run -> measure.applyAsDouble(PauseEffect.pauses(run).orElseThrow())))
        .orElseThrow();
  }

  /** The samples include garbage collections, but can miss short ones. */
  private static double pausedPct(GeneratorPauses pauses) {
    double hiccupPct = pauses.hiccupPct();
    return Double.isNaN(hiccupPct) ? pauses.gcPct() : Math.max(hiccupPct, pauses.gcPct());
  }

  private static boolean hasLongOne(RunResult run) {
    return PauseEffect.pauses(run)
        .filter(pauses -> pauses.longestNs() >= NOTABLE_NS)
        .filter(pauses -> pauses.longestNs() > run.ok().percentileNs(P99))
        .isPresent();
  }
}
