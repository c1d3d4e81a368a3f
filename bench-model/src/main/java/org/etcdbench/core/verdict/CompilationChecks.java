package org.etcdbench.core.verdict;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * Warns if JIT compilation can have changed a row's figures. The compilers take CPU time from the
 * generator and local members, and the code that they have yet to compile is slow.
 */
final class CompilationChecks {
  /** The compilers' share of one CPU, over all windows of the row, as the figures pool them. */
  private static final double LIMIT_SHARE = 0.1;

  /** A machine that is idle for this share of the time has room for the compilers. */
  private static final double SPARE_SHARE = 0.5;

  private static final int DRIVER_WARMUP_S = 5;
  private static final int CODE_WARMUP_S = 30;
  private static final int WINDOW_S = 5;

  private CompilationChecks() {}

  static Optional<Finding> of(ScenarioResult row, boolean coldGenerator) {
    List<RunResult> runs = row.measuredRuns();
    double share = compilationShare(runs);
    if (share <= LIMIT_SHARE || isHarmless(row)) {
      return Optional.empty();
    }
    RunResult worst =
        Collections.max(runs, Comparator.comparingDouble(run -> compilationShare(List.of(run))));
    return Optional.of(
        new Finding(
            Finding.Code.GENERATOR_COMPILING,
            String.format(
                Locale.ROOT,
                "Java's compilers were still busy (%.0f%% of a CPU%s), which can worsen the figures; %s",
                Units.PERCENT * share,
                runs.size() > 1 ? ", most in run " + worst.run() : "",
                remedy(row.scenario(), coldGenerator))));
  }

  /** Whether CPUs were free, and all of the generator's work is a small part of the latency. */
  private static boolean isHarmless(ScenarioResult row) {
    List<RunResult> runs = row.measuredRuns();
    double ownNs = sum(runs, GeneratorResult::cpuNs) - sum(runs, CompilationChecks::compilationNs);
    return PauseChecks.idleShares(row).min().orElse(0) > SPARE_SHARE
        && ownNs < GeneratorChecks.MATERIAL_SHARE * row.ok().sumNs();
  }

  /**
   * Each run's new connections and metrics cause some compilation after any warm-up, which only a
   * longer window makes negligible.
   */
  private static String remedy(Scenario test, boolean coldGenerator) {
    if (test.measurement().length().exact()) {
      return "raise the total number of requests";
    }
    if (coldGenerator && !test.custom()) {
      return "warm up the generator, with -p generator-warmup=steady";
    }
    if (test.warmup().count() == 0
        || !test.phases().isEmpty()
        || !(test.warmup().length() instanceof IterationLength.Time warmup)
        || !(test.measurement().length() instanceof IterationLength.Time window)) {
      return "warm up and measure for longer";
    }
    long warmupSeconds = longer(warmup, test.custom() ? CODE_WARMUP_S : DRIVER_WARMUP_S);
    long windowSeconds = longer(window, WINDOW_S);
    return test.custom()
        ? "use warmup(ofSeconds(" + warmupSeconds + ")).time(ofSeconds(" + windowSeconds + "))"
        : "use -p warmup.time=" + warmupSeconds + "s -p measurement.time=" + windowSeconds + "s";
  }

  private static long longer(IterationLength.Time length, int minSeconds) {
    return Math.max(minSeconds, 2 * length.duration().toSeconds());
  }

  private static double compilationShare(List<RunResult> runs) {
    return sum(runs, CompilationChecks::compilationNs)
        / Math.max(1, sum(runs, GeneratorResult::elapsedNs));
  }

  private static long compilationNs(GeneratorResult window) {
    return Objects.requireNonNullElse(window.compilationNs(), 0L);
  }

  private static double sum(List<RunResult> runs, ToDoubleFunction<GeneratorResult> of) {
    return runs.stream()
        .flatMap(run -> run.measured().stream())
        .flatMap(window -> window.recordedGenerator().stream())
        .mapToDouble(of)
        .sum();
  }
}
