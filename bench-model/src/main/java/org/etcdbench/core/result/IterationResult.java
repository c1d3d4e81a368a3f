package org.etcdbench.core.result;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * One iteration of a run.
 *
 * @param index the 1-based index among iterations of the same kind
 * @param startedAt start of the measurement window
 * @param windowNs length of the window, in which the measured requests were due; for a closed load,
 *     corrected for the requests that lie partly outside it
 * @param outcomes one entry per outcome that occurred
 * @param errorTexts the count of each error message
 * @param trimmedNs time removed from the start of the window because the cluster was not yet steady
 * @param generator load generator statistics; null if not recorded
 * @param sliceOkPerSec the throughput in consecutive slices of the window, which JMH formats report
 *     as iterations; null if the window was not divided
 * @param okByMember the response time of the successes, by the name of the member that served them;
 *     null unless the load used several members, and in older results
 */
public record IterationResult(
    Kind kind,
    int index,
    Instant startedAt,
    long windowNs,
    List<OutcomeResult> outcomes,
    Map<String, Long> errorTexts,
    long trimmedNs,
    @Nullable GeneratorResult generator,
    @Nullable List<Double> sliceOkPerSec,
    @Nullable Map<String, MemberLatency> okByMember) {

  private static final Latency NOTHING = Latency.merge(List.of());

  public IterationResult {
    Objects.requireNonNull(kind, "kind is null");
    Objects.requireNonNull(startedAt, "startedAt is null");
    Require.atLeast("windowNs", windowNs, 0);
    Require.atLeast("trimmedNs", trimmedNs, 0);
    outcomes = List.copyOf(outcomes);
    errorTexts = Map.copyOf(errorTexts);
    sliceOkPerSec =
        sliceOkPerSec == null || sliceOkPerSec.isEmpty() ? null : List.copyOf(sliceOkPerSec);
    okByMember = okByMember == null || okByMember.isEmpty() ? null : Map.copyOf(okByMember);
  }

  /** The purpose of an iteration. */
  public enum Kind {
    /** Excluded from the results. */
    WARMUP,
    /** Included in the results. */
    MEASUREMENT
  }

  /** Creates an untrimmed measurement that has none of the optional statistics. */
  public static IterationResult measurement(
      int index,
      Instant startedAt,
      long windowNs,
      List<OutcomeResult> outcomes,
      Map<String, Long> errorTexts) {
    return new IterationResult(
        Kind.MEASUREMENT, index, startedAt, windowNs, outcomes, errorTexts, 0, null, null, null);
  }

  /** Returns a copy with these statistics of the load generator. */
  public IterationResult with(GeneratorResult other) {
    return new IterationResult(
        kind,
        index,
        startedAt,
        windowNs,
        outcomes,
        errorTexts,
        trimmedNs,
        other,
        sliceOkPerSec,
        okByMember);
  }

  /** Returns successful requests per second within the window; NaN if the window is empty. */
  public double okPerSec() {
    return windowNs == 0 ? Double.NaN : okInWindow() / (windowNs / NS_PER_S);
  }

  /** Counts the window's successes, excluding those by which an open load had fallen behind. */
  public long okInWindow() {
    return ok().count() - schedule().map(ScheduleResult::okExcluded).orElse(0L);
  }

  /** Returns whether the load was not served at its rate. Older results do not record that. */
  public boolean fellBehind() {
    return schedule().map(ScheduleResult::fellBehind).orElse(false);
  }

  /** Returns the load generator's statistics, if recorded. */
  public Optional<GeneratorResult> recordedGenerator() {
    return Optional.ofNullable(generator);
  }

  /** Returns the schedule statistics; empty for a closed load. */
  public Optional<ScheduleResult> schedule() {
    return recordedGenerator().flatMap(GeneratorResult::openSchedule);
  }

  /** The response time of the successful requests. */
  public Latency ok() {
    return outcomes.stream()
        .filter(outcome -> outcome.outcome() == Outcome.OK)
        .map(OutcomeResult::response)
        .findFirst()
        .orElse(NOTHING);
  }

  /** Returns the number of measured requests, including errors. */
  public long requests() {
    return outcomes.stream().mapToLong(OutcomeResult::count).sum();
  }

  /** Requests that did not end in {@link Outcome#OK}. */
  public long errors() {
    return requests() - ok().count();
  }

  /**
   * Returns the number of requests among which the {@link #errors} occurred, which can include some
   * around a closed load's window.
   */
  public long attempts() {
    return requests() + recordedGenerator().map(GeneratorResult::okOutside).orElse(0L);
  }
}
