package org.etcdbench.report.metric;

import static org.etcdbench.core.util.Units.NS_PER_S;

import com.google.common.collect.MapMaker;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.etcdbench.core.result.ErrorCount;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ImportedRow;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The measurements of an iteration, a run, a phase or a whole scenario. A metric has the same
 * meaning at every level. Latencies cover successful requests only. Figures without data are NaN.
 */
public final class Measured {
  private static final Verdict UNJUDGED = new Verdict(List.of());

  /** Requests at this percentile are assumed not to have queued. */
  private static final double UNQUEUED_PERCENTILE = 1;

  /** A weak cache by run or scenario, because decoding their histograms is slow. */
  private static final Map<Object, Measured> CACHE = new MapMaker().weakKeys().makeMap();

  private final List<IterationResult> iterations;
  private final List<RunCosts> costs;
  private final @Nullable ImportedFigures importedFigures;
  private final Verdict verdict;
  private final ErrorCount failed;

  // computed lazily, because decoding is slow and often not needed
  private @Nullable TimeDistribution response;
  private @Nullable TimeDistribution service;
  private @Nullable TimeDistribution startDelay;

  private Measured(List<RunResult> runs, Verdict verdict) {
    this(runs.stream().flatMap(run -> run.measured().stream()).toList(), runs, verdict);
  }

  private Measured(List<IterationResult> iterations, List<RunResult> wholeRuns, Verdict verdict) {
    this.costs = wholeRuns.stream().map(RunCosts::of).toList();
    this.verdict = verdict;
    this.iterations = List.copyOf(iterations);
    this.failed =
        wholeRuns.isEmpty() ? ErrorCount.ofIterations(iterations) : ErrorCount.of(wholeRuns);
    this.importedFigures = null;
  }

  private Measured(ImportedFigures importedFigures) {
    this.iterations = List.of();
    this.costs = List.of();
    this.importedFigures = importedFigures;
    this.verdict = UNJUDGED;
    this.failed = ErrorCount.of(List.of());
  }

  public static Measured of(IterationResult iteration) {
    return new Measured(List.of(iteration), List.of(), UNJUDGED);
  }

  /** Combines the measured iterations of a run. */
  public static Measured of(RunResult run) {
    return CACHE.computeIfAbsent(run, unknown -> ofRuns(List.of(run)));
  }

  /** Combines all runs of a scenario, or wraps its imported figures. */
  public static Measured of(ScenarioResult row) {
    return CACHE.computeIfAbsent(
        row,
        unknown ->
            row.importedRow()
                .map(imported -> new Measured(imported.figures()))
                .orElseGet(() -> new Measured(row.measuredRuns(), row.verdict())));
  }

  /** Combines the measured iterations of several runs. */
  static Measured ofRuns(List<RunResult> runs) {
    return new Measured(runs, UNJUDGED);
  }

  /** One entry for each run with measurements. Combined imported figures count as one run. */
  public static List<Measured> runs(ScenarioResult row) {
    if (row.importedRow().isEmpty() || !row.measuredAnything()) {
      return row.measuredRuns().stream().map(Measured::of).toList();
    }
    return row.importedRow()
        .map(ImportedRow::runs)
        .map(runs -> runs.stream().map(Measured::new).toList())
        .orElseGet(() -> List.of(of(row)));
  }

  /**
   * Combines one phase across all runs of a scenario.
   *
   * @param phase the one-based phase number, which equals its iteration index
   */
  public static Measured ofPhase(ScenarioResult row, int phase) {
    return new Measured(
        measured(row).filter(i -> i.index() == phase).toList(), List.of(), row.verdict());
  }

  Verdict verdict() {
    return verdict;
  }

  private static Stream<IterationResult> measured(ScenarioResult row) {
    return row.measuredRuns().stream().flatMap(run -> run.measured().stream());
  }

  private TimeDistribution ok(Function<OutcomeResult, Stream<Latency>> time) {
    return TimeDistribution.of(
        iterations.stream()
            .flatMap(iteration -> iteration.outcomes().stream())
            .filter(outcome -> outcome.outcome() == Outcome.OK)
            .flatMap(time)
            .toList());
  }

  List<RunCosts> costs() {
    return costs;
  }

  /** The mean of a figure that exists only for whole runs; NaN for an iteration or a phase. */
  double meanOfRuns(ToDoubleFunction<RunCosts> figure) {
    return costs.stream().mapToDouble(figure).average().orElse(Double.NaN);
  }

  /** Successful requests per second within the measurement windows. */
  public double okPerSec() {
    if (importedFigures != null) {
      return Objects.requireNonNullElse(importedFigures.okPerSec(), Double.NaN);
    }
    long windowNs = windowNs();
    return windowNs == 0 ? Double.NaN : sum(IterationResult::okInWindow) / (windowNs / NS_PER_S);
  }

  /**
   * The same as {@link #okPerSec}, except in older results, where it adds the open-load requests
   * that were due too late to complete within their window. To exclude queueing, only requests due
   * in the last two unqueued response times count: a follower needs two peer round trips, and a
   * leader one.
   */
  public double servedPerSec() {
    if (importedFigures != null || windowNs() == 0) {
      return okPerSec();
    }
    return okPerSec()
        + iterations.stream().mapToDouble(Measured::dueTooLate).sum() / (windowNs() / NS_PER_S);
  }

  private static double dueTooLate(IterationResult iteration) {
    long late =
        iteration
            .schedule()
            .filter(schedule -> schedule.okBehind() == null)
            .map(ScheduleResult::okLate)
            .orElse(0L);
    if (late <= 0 || iteration.windowNs() == 0) {
      return 0;
    }
    double duePerNs =
        iteration.schedule().map(ScheduleResult::due).orElse(0L) / (double) iteration.windowNs();
    return Math.min((double) late, duePerNs * 2 * iteration.ok().percentileNs(UNQUEUED_PERCENTILE));
  }

  /** Requests per second that the schedule of an open load asked for. */
  public double offeredPerSec() {
    return schedule().map(schedule -> schedule.offeredPerSec(windowNs())).orElse(Double.NaN);
  }

  /** Completed requests, including failures; NaN if missing from imported data. */
  public double requests() {
    return importedFigures == null
        ? sum(IterationResult::requests)
        : Optional.ofNullable(importedFigures.requests()).map(Long::doubleValue).orElse(Double.NaN);
  }

  /** The denominator of the error rate; see {@link IterationResult#attempts}. */
  public double attempts() {
    return importedFigures == null ? (double) failed.attempts() : requests();
  }

  /** Successful requests; NaN if missing from imported data. */
  public double okCount() {
    return importedFigures == null
        ? sum(iteration -> iteration.ok().count())
        : importedFigures.okCount();
  }

  /** Failed requests; NaN if missing from imported data. */
  public double errors() {
    return importedFigures == null
        ? (double) failed.errors()
        : Optional.ofNullable(importedFigures.errors()).map(Long::doubleValue).orElse(Double.NaN);
  }

  /** Response time: from the intended send time to completion. */
  public TimeDistribution response() {
    if (response == null) {
      response =
          importedFigures == null
              ? ok(outcome -> Stream.of(outcome.response()))
              : TimeDistribution.of(importedFigures);
    }
    return response;
  }

  /** Service time: from the actual send time to completion. */
  public TimeDistribution service() {
    if (service == null) {
      service = ok(outcome -> Stream.of(outcome.service()));
    }
    return service;
  }

  /** Start delay: from the intended to the actual send time. Empty if not recorded. */
  public TimeDistribution startDelay() {
    if (startDelay == null) {
      startDelay = ok(outcome -> outcome.recordedStartDelay().stream());
    }
    return startDelay;
  }

  /** CPU time of the generator for each request, in nanoseconds. */
  public double generatorCpuNs() {
    double cpuNs = generators().mapToDouble(GeneratorResult::cpuNs).sum();
    long requests = generators().mapToLong(GeneratorResult::requests).sum();
    return requests == 0 ? Double.NaN : cpuNs / requests;
  }

  /** Share of the time, in percent, that the busiest thread of the generator ran on a CPU. */
  public double busiestThreadPct() {
    double elapsedNs = generators().mapToDouble(GeneratorResult::elapsedNs).sum();
    double busyNs = generators().mapToDouble(g -> g.elapsedNs() * g.busiestThreadPct()).sum();
    return elapsedNs == 0 ? Double.NaN : busyNs / elapsedNs;
  }

  private Stream<GeneratorResult> generators() {
    return iterations.stream().flatMap(iteration -> iteration.recordedGenerator().stream());
  }

  /** The combined schedule statistics of an open load; empty for a closed load. */
  public Optional<ScheduleResult> schedule() {
    boolean fellBehind = iterations.stream().anyMatch(IterationResult::fellBehind);
    return iterations.stream()
        .flatMap(iteration -> iteration.schedule().stream())
        .reduce(
            (a, b) ->
                new ScheduleResult(
                    a.due() + b.due(),
                    a.sent() + b.sent(),
                    a.endedLate() + b.endedLate(),
                    a.okLate() + b.okLate(),
                    a.waited() + b.waited(),
                    Math.max(a.mostBacklog(), b.mostBacklog()),
                    a.okBehind() == null && b.okBehind() == null
                        ? null
                        : a.okExcluded() + b.okExcluded(),
                    (a.fellBehind() == null && b.fellBehind() == null) ? null : fellBehind,
                    null));
  }

  long windowNs() {
    return sum(IterationResult::windowNs);
  }

  private long sum(ToLongFunction<IterationResult> of) {
    return iterations.stream().mapToLong(of).sum();
  }
}
