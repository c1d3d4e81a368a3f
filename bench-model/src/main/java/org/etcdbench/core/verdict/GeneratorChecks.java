package org.etcdbench.core.verdict;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.InFlight;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.derived.BusiestThread;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Slo;

/** Checks whether the load generator limited or distorted a row's measurements. */
public final class GeneratorChecks {
  /**
   * The share by which a figure must have changed before a check rejects it. Two starts of the same
   * cluster often differ by this much.
   */
  static final double MATERIAL_SHARE = 0.1;

  /** The limit on a machine without idle CPU time, where a thread gets only part of a CPU. */
  private static final double CONTENDED_THREAD_LIMIT_PCT = 50;

  /** The tolerated start delay; the limit is higher for long response times. */
  static final long START_DELAY_LIMIT_NS = 1_000_000;

  private static final double START_DELAY_SHARE_OF_P50 = 0.05;

  /** Start delay is judged at the highest of these percentiles that has enough samples. */
  private static final double[] START_DELAY_PERCENTILES = {99.9, 99, 90};

  /** If a larger share waits for a slot, delays are blamed on the cluster, not the generator. */
  private static final double FEW_WAITED = 0.001;

  /** The minimum number of in-flight samples for checking Little's law. */
  private static final int MIN_SAMPLES = 30;

  /** Scales the tolerated start delay when members share the generator's CPUs. */
  private static final int SHARED_HOST_FACTOR = 10;

  /** Outages are reported in hundreds of milliseconds, so a start delay matters from 100 ms. */
  private static final int DISTURBED_FACTOR = 100;

  /** How many standard errors a sampled mean may be off by chance. */
  private static final double STANDARD_ERRORS = 3;

  /** Random sampling misses an event of this many mean intervals with probability e⁻⁷, or 0.1%. */
  private static final double UNSEEN_INTERVALS = 7;

  private final List<IterationResult> measured;

  /** The iterations of all runs, grouped as reports pool them: by phase, or else all together. */
  private final Collection<List<IterationResult>> phases;

  /** Start delays up to this length change no verdict. */
  private final long floorNs;

  private final double threadLimitPct;

  private GeneratorChecks(ScenarioResult row, int excusedFactor) {

    // members on the generator's machine are expected to use all of its CPU time
    boolean contended =
        excusedFactor == 1 && PauseChecks.idleShares(row).max().orElse(1) < MATERIAL_SHARE;
    this.threadLimitPct = contended ? CONTENDED_THREAD_LIMIT_PCT : BusiestThread.LIMIT_PCT;
    this.floorNs = excusedFactor * START_DELAY_LIMIT_NS;
    this.measured = row.measuredRuns().stream().flatMap(run -> run.measured().stream()).toList();
    this.phases = BusiestThread.byPhase(row);
  }

  /** Creates the checks for a test or one of its parts, which has no observations of its own. */
  private GeneratorChecks(ScenarioResult row, ScenarioResult whole) {
    this(
        row,
        whole.runs().stream().anyMatch(RunResult::sharedGeneratorsHost) ? SHARED_HOST_FACTOR : 1);
  }

  /** Returns the findings in the order of the checks. */
  public static List<Finding> of(ScenarioResult row) {
    GeneratorChecks checks = new GeneratorChecks(row, row);
    List<Finding> findings = new ArrayList<>();
    if (!row.scenario().operation().takesTurns()) {
      checks.inFlight().ifPresent(findings::add);
    }
    ThroughputChecks.of(checks.measured, row.scenario().clients().orElse(0))
        .ifPresent(findings::add);
    if (row.scenario().driver() != DriverKind.LOOPBACK) {
      cpu(row).ifPresent(findings::add);
    }
    checks.inAnyPhase(phase -> BacklogChecks.of(phase, checks.floorNs)).ifPresent(findings::add);
    // if even the median is distorted, no latency is left to report
    checks.delay(Slo.Figure.P50).ifPresent(findings::add);
    checks.waited().ifPresent(findings::add);
    return findings;
  }

  /** The checks that still apply while the cluster is expected to fall behind. */
  static List<Finding> ofDisturbed(ScenarioResult row) {
    GeneratorChecks checks = new GeneratorChecks(row, DISTURBED_FACTOR);
    return Stream.of(
            checks.inAnyPhase(GeneratorChecks::cpu),
            checks.delay(Slo.Figure.P50, Slo.Figure.P90, Slo.Figure.P99, Slo.Figure.P999),
            checks.waited())
        .flatMap(Optional::stream)
        .toList();
  }

  /** The latencies that the generator's delays raised materially, in any phase. */
  public static List<Slo.Figure> distorted(ScenarioResult row, ScenarioResult whole) {
    List<DelayEffect> effects = effects(row, whole);
    return Stream.of(Slo.Figure.values())
        .filter(figure -> effects.stream().anyMatch(effect -> effect.distorts(figure)))
        .toList();
  }

  /** The measured effect of the generator's delays, or estimates where it was not measured. */
  public static List<DelayEffect> effects(ScenarioResult row) {
    return effects(row, row);
  }

  private static List<DelayEffect> effects(ScenarioResult row, ScenarioResult whole) {
    GeneratorChecks checks = new GeneratorChecks(row, whole);
    List<DelayEffect> effects = new ArrayList<>();
    checks.phases.forEach(phase -> effects.add(StartDelayEffect.of(phase, checks.floorNs)));
    if (!checks.measured.stream().allMatch(StartDelayEffect::covers)) {
      effects.addAll(PauseChecks.effects(row));
    }
    return effects;
  }

  private Optional<Finding> inAnyPhase(Function<List<IterationResult>, Optional<Finding>> check) {
    return phases.stream().flatMap(phase -> check.apply(phase).stream()).findFirst();
  }

  /** Checks Little's law, L = X · W (1961), against independent samples of L. */
  private Optional<Finding> inFlight() {
    InFlightIntegral all = new InFlightIntegral();
    measured.forEach(all::add);
    double offNs = Math.abs(all.recordedNs - all.sampledNs);
    boolean off = offNs > all.sampledNs * MATERIAL_SHARE;
    if (!off
        || all.samples < MIN_SAMPLES
        || offNs
            <= STANDARD_ERRORS * Math.sqrt(all.varianceNs2)
                + all.edgesNs
                + all.lateNs
                + all.unseenNs) {
      return Optional.empty();
    }
    return Optional.of(
        new Finding(
            Code.LITTLES_LAW,
            String.format(
                Locale.ROOT,
                "throughput × mean service time implies %.3f requests in flight, but %.3f were observed",
                all.recordedNs / all.windowsNs,
                all.sampledNs / all.windowsNs)));
  }

  /** The time integral of requests in flight, both sampled and derived from service times. */
  private static final class InFlightIntegral {
    private long samples;
    private double windowsNs;
    private double sampledNs;
    private double recordedNs;
    private double varianceNs2;

    /** The error bound for requests that lie partly outside the window. */
    private double edgesNs;

    /** The error bound for requests that completed while a sample was delayed. */
    private double lateNs;

    /**
     * The error bound for events between samples, which the standard error omits: one request, plus
     * those delayed by a stall under an open load.
     */
    private double unseenNs;

    void add(IterationResult iteration) {
      Optional<InFlight> seen =
          iteration.recordedGenerator().flatMap(GeneratorResult::sampledInFlight);
      if (seen.isEmpty()) {
        return;
      }
      double windowNs = iteration.windowNs();
      samples += seen.get().samples();
      windowsNs += windowNs;
      sampledNs += seen.get().mean() * windowNs;
      varianceNs2 += Math.pow(seen.get().standardError() * windowNs, 2);
      List<Latency> services = iteration.outcomes().stream().map(OutcomeResult::service).toList();
      recordedNs += services.stream().mapToDouble(Latency::sumNs).sum();
      double longestNs = services.stream().mapToDouble(Latency::maxNs).max().orElse(0);
      lateNs += iteration.requests() * seen.get().meanLateNs();
      long late = iteration.schedule().map(ScheduleResult::endedLate).orElse(0L);
      edgesNs += (1 + seen.get().mean() + late) * longestNs;
      double betweenNs = UNSEEN_INTERVALS * windowNs / seen.get().samples();
      double stallNs = Math.min(longestNs, betweenNs);
      unseenNs = Math.max(unseenNs, betweenNs + duePerNs(iteration) * stallNs * stallNs / 2);
    }

    /** Returns the arrival rate; 0 for a closed load, which builds no backlog in a stall. */
    private static double duePerNs(IterationResult iteration) {
      return iteration.schedule().map(ScheduleResult::due).orElse(0L)
          / (double) Math.max(1, iteration.windowNs());
    }
  }

  public static Optional<Finding> cpu(ScenarioResult row) {
    GeneratorChecks checks = new GeneratorChecks(row, row);
    return checks.inAnyPhase(phase -> cpu(phase, checks.threadLimitPct));
  }

  static Optional<Finding> cpu(List<IterationResult> iterations) {
    return cpu(iterations, BusiestThread.LIMIT_PCT);
  }

  private static Optional<Finding> cpu(List<IterationResult> iterations, double limitPct) {
    double pct = BusiestThread.pct(iterations);
    return pct > limitPct
        ? Optional.of(
            new Finding(
                Code.GENERATOR_LIMITED,
                String.format(
                    Locale.ROOT,
                    "the generator's busiest thread used %.0f%% of a CPU (limit %.0f%%), so latencies include queueing in the generator",
                    pct,
                    limitPct)))
        : Optional.empty();
  }

  /** Late sending is a note, unless it distorts one of the essential figures. */
  private Optional<Finding> delay(Slo.Figure... essential) {
    StartDelayEffect effect = StartDelayEffect.of(measured, floorNs);
    OptionalDouble highest =
        DoubleStream.of(START_DELAY_PERCENTILES).filter(effect::supports).findFirst();
    if (highest.isEmpty()) {
      return Optional.empty();
    }
    double percentile = highest.getAsDouble();
    double delayNs = effect.startDelay().percentileNs(percentile);
    double limitNs =
        Math.max(
            START_DELAY_LIMIT_NS, START_DELAY_SHARE_OF_P50 * effect.response().percentileNs(50));
    if (!(delayNs > limitNs)) {
      return Optional.empty();
    }
    return Optional.of(
        new Finding(
            Stream.of(essential).anyMatch(effect::distorts)
                ? Code.GENERATOR_LIMITED
                : Code.SENT_LATE,
            String.format(
                Locale.ROOT,
                "requests were sent late: start delay p%s is %.3f ms (limit %.3f ms); response times include this delay",
                percentile == 99.9 ? "99.9" : (int) percentile,
                delayNs / NS_PER_MS,
                limitNs / NS_PER_MS)));
  }

  public static boolean waited(ScheduleResult schedule) {
    return schedule.waited() > FEW_WAITED * schedule.due();
  }

  private Optional<Finding> waited() {
    long due = sum(ScheduleResult::due);
    long waited = sum(ScheduleResult::waited);
    return waited == 0
        ? Optional.empty()
        : Optional.of(
            new Finding(
                Code.WAITED_FOR_SLOTS,
                String.format(
                    Locale.ROOT,
                    "%d of %d requests were queued because max-in-flight was reached; their response times include the wait",
                    waited,
                    due)));
  }

  private long sum(ToLongFunction<ScheduleResult> of) {
    return measured.stream()
        .flatMap(iteration -> iteration.schedule().stream())
        .mapToLong(of)
        .sum();
  }
}
