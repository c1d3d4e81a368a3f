package org.etcdbench.report.capacity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityResult.End;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.OperationRows;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Median;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.util.Groups;

/**
 * The capacity of one test at one cluster size, from one or more searches.
 *
 * @param test such as {@code writes to the leader}
 * @param values such as {@code 4 KiB values}; empty if the name has the size, or there is none
 * @param members cluster size
 * @param searches in execution order; at least one
 * @param bottleneck the bottleneck at the failing rates, with its evidence; empty if unknown
 * @param throttled whether the latencies include the pauses of a CPU quota
 */
public record CapacityAnswer(
    String test,
    Optional<String> values,
    int members,
    List<CapacityResult> searches,
    String bottleneck,
    boolean throttled) {
  /** Shorter trials miss events that occur only every few minutes, such as compactions. */
  static final double CONFIRMED_SECONDS = 180;

  public CapacityAnswer {
    Objects.requireNonNull(test, "test is null");
    Objects.requireNonNull(bottleneck, "bottleneck is null");
    searches = List.copyOf(searches);
  }

  /** The reliability of a capacity answer. */
  public enum Standing {
    /** The interval has the requested width, and a rate passed for several minutes. */
    RESULT,
    /** An estimate with a wider interval, or from short trials only. */
    PRELIMINARY,
    /** The trials were too inconsistent, or too few, for a useful interval. */
    UNDECIDED,
    /** No tested rate met the targets. */
    NONE,
    /** The load generator reached its limit, so the capacity is a lower bound. */
    GENERATOR,
    /** The search stopped before it finished. */
    PARTIAL
  }

  /** Returns an answer for each test and cluster size, in the order of the result. */
  public static List<CapacityAnswer> of(BenchResult result) {
    List<ScenarioResult> tests = result.searches().stream().map(CapacityAnswer::row).toList();
    RowWords words =
        RowWords.of(tests, Set.of(ScenarioKey.MEMBERS, ScenarioKey.RATE, ScenarioKey.CONNS));
    Map<List<String>, List<CapacityResult>> byTest =
        Groups.by(result.searches(), search -> keys(row(search)));
    List<CapacityAnswer> answers = new ArrayList<>();
    for (List<CapacityResult> searches : byTest.values()) {
      ScenarioResult row = row(searches.get(0));
      String details = words.details(row);
      answers.add(
          new CapacityAnswer(
              words.subject(row) + (details.isEmpty() ? "" : ", " + details),
              CapacityValues.of(row.scenario(), words.namesValueSize(row)),
              row.scenario().members(),
              searches,
              bottleneck(result, searches),
              result.scenarios().stream()
                  .anyMatch(trial -> keys(trial).equals(keys(row)) && trial.throttled())));
    }
    return answers;
  }

  private static ScenarioResult row(CapacityResult search) {
    return ScenarioResult.withoutRuns(search.scenario());
  }

  /** The values that identify a test, excluding its rate. */
  private static List<String> keys(ScenarioResult row) {
    return Stream.of(ScenarioKey.values())
        .filter(key -> key != ScenarioKey.RATE)
        .map(key -> row.key(key).orElse(""))
        .toList();
  }

  /** The bottleneck at the lowest failing rate, or else at the highest passing rate. */
  private static String bottleneck(BenchResult result, List<CapacityResult> searches) {
    CapacityResult search = searches.get(searches.size() - 1);
    Stream<Double> failing =
        search.trials().stream()
            .filter(trial -> trial.verdict() == TrialVerdict.FAILS)
            .map(CapacityTrial::perSec)
            .filter(perSec -> search.fails().filter(lowest -> perSec >= lowest).isPresent())
            .sorted();
    return Stream.concat(failing, search.holds().stream())
        .flatMap(perSec -> cause(result, search, perSec).stream())
        .filter(cause -> cause.kind() != Cause.Kind.NONE && cause.kind() != Cause.Kind.UNKNOWN)
        // the generator is the bottleneck only if it ended the search
        .filter(cause -> cause.kind() != Cause.Kind.GENERATOR || search.end() == End.GENERATOR)
        .findFirst()
        .map(Cause::text)
        .orElse("");
  }

  private static Optional<Cause> cause(BenchResult result, CapacityResult search, double perSec) {
    return rowAt(result, search, perSec).flatMap(ScenarioResult::foundCause);
  }

  /** The row whose runs are the trials of the search's test at this rate. */
  private static Optional<ScenarioResult> rowAt(
      BenchResult result, CapacityResult search, double perSec) {
    List<String> test = keys(row(search));
    return result.scenarios().stream()
        .filter(
            row ->
                row.scenario().load() instanceof OpenLoad load
                    && load.rate().equals(new Rate.Constant(perSec)))
        .filter(row -> keys(row).equals(test))
        .findFirst();
  }

  /** The median of the searches' highest passing rates; empty if no rate passed. */
  public Optional<Double> holds() {
    List<Double> all = sorted();
    return all.isEmpty() ? Optional.empty() : Optional.of(Median.lower(all));
  }

  private List<Double> sorted() {
    return searches.stream().flatMap(search -> search.holds().stream()).sorted().toList();
  }

  /**
   * The capacity with its interval; empty unless a search found a limit. With several searches,
   * this is the median estimate, and its interval is widened to include the other estimates.
   */
  public Optional<CapacityEstimate> estimate() {
    List<CapacityEstimate> all = estimates();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    CapacityEstimate median =
        Median.lower(all, Comparator.comparingDouble(CapacityEstimate::perSec));
    return Optional.of(
        new CapacityEstimate(
            median.perSec(),
            Math.min(median.lowPerSec(), all.get(0).perSec()),
            Math.max(median.highPerSec(), all.get(all.size() - 1).perSec())));
  }

  /** The estimates of all searches, in ascending order. */
  List<CapacityEstimate> estimates() {
    return searches.stream()
        .flatMap(search -> search.estimated().stream())
        .sorted(Comparator.comparingDouble(CapacityEstimate::perSec))
        .toList();
  }

  /** The figure to show, in requests per second: the estimate, or else the highest passing rate. */
  public Optional<Double> capacityPerSec() {
    return estimate().map(CapacityEstimate::perSec).or(this::holds);
  }

  /** The lowest {@link CapacityResult#planningPerSec planning rate} of the searches. */
  public Optional<Double> planningPerSec() {
    return searches.stream()
        .flatMap(search -> search.planningPerSec().stream())
        .min(Double::compare);
  }

  /** The lowest failing rate of any search; empty if no rate failed. */
  public Optional<Double> fails() {
    return searches.stream().flatMap(search -> search.fails().stream()).min(Double::compare);
  }

  /** The verdict for a requested rate, which must pass in every search; undecided without one. */
  public TrialVerdict askedVerdict() {
    return TrialVerdict.all(searches.stream().map(CapacityResult::askedVerdict).toList());
  }

  public Standing standing() {
    List<End> ends = searches.stream().map(CapacityResult::end).toList();
    if (ends.contains(End.INTERRUPTED)
        || ends.contains(End.FAILED)
        || ends.contains(End.OTHERS_WAITED)) {
      return Standing.PARTIAL;
    }
    if (ends.contains(End.GENERATOR)) {
      return Standing.GENERATOR;
    }
    if (searches.get(0).asked().isPresent()) {
      return switch (askedVerdict()) {
        case HOLDS -> Standing.RESULT;
        case FAILS -> Standing.NONE;
        case UNDECIDED -> Standing.UNDECIDED;
      };
    }
    if (holds().isEmpty()) {
      return fails().isPresent() && estimate().isEmpty() ? Standing.NONE : Standing.UNDECIDED;
    }
    boolean capped = ends.stream().allMatch(end -> end == End.HIGHEST_ALLOWED);
    if (!capped && estimate().filter(CapacityEstimate::useful).isEmpty()) {
      return Standing.UNDECIDED;
    }
    boolean confirmed =
        searches.stream()
            .allMatch(
                search ->
                    (search.narrow() || search.end() == End.HIGHEST_ALLOWED)
                        && search
                            .longestHeld()
                            .filter(rate -> search.heldSeconds(rate) >= CONFIRMED_SECONDS)
                            .isPresent());
    return confirmed ? Standing.RESULT : Standing.PRELIMINARY;
  }

  /** The shortest time for which any search sustained its highest passing rate. */
  public double heldSeconds() {
    return searches.stream()
        .mapToDouble(search -> search.holds().map(search::heldSeconds).orElse(0.0))
        .min()
        .orElse(0);
  }

  /** The answer in a sentence, followed by the planning rate if there is one. */
  public String sentence() {
    return new CapacitySentences(this).headline();
  }

  public List<String> remarks() {
    return new CapacitySentences(this).remarks();
  }

  /** The requests of all trials that count for a requested rate; empty if there are none. */
  public Optional<Measured> atAskedRate(BenchResult result) {
    return atAskedRate(result, Optional.empty());
  }

  /**
   * Like {@link #atAskedRate(BenchResult)}, for the latency of one operation.
   *
   * @param only see {@link CapacityTrial#only}
   */
  public Optional<Measured> atAskedRate(BenchResult result, Optional<Operation> only) {
    CapacityResult first = searches.get(0);
    List<Integer> counted = askedTrials().stream().map(CapacityTrial::run).toList();
    return first
        .asked()
        .flatMap(perSec -> rowAt(result, first, perSec))
        .map(whole -> rowsOf(only, whole, result))
        .map(
            rows ->
                ScenarioResult.unjudged(
                    rows.get(0).scenario(),
                    rows.stream()
                        .flatMap(row -> row.runs().stream())
                        .filter(run -> counted.contains(run.run()))
                        .toList()))
        .filter(ScenarioResult::measuredAnything)
        .map(Measured::of);
  }

  private static List<ScenarioResult> rowsOf(
      Optional<Operation> only, ScenarioResult whole, BenchResult result) {
    List<String> ids =
        only.stream()
            .flatMap(operation -> OperationRows.of(whole.scenario(), operation).stream())
            .map(Scenario::id)
            .toList();
    List<ScenarioResult> parts =
        result.scenarios().stream().filter(row -> ids.contains(row.scenario().id())).toList();
    return parts.isEmpty() ? List.of(whole) : parts;
  }

  /** The trials at a requested rate, except ignored ones. */
  public List<CapacityTrial> askedTrials() {
    return searches.stream()
        .flatMap(search -> search.asked().map(search::trialsAt).orElse(List.of()).stream())
        .filter(trial -> trial.exclusion().isEmpty())
        .toList();
  }

  /** The targets in words, such as {@code p99 < 50 ms}. */
  public String targetsText() {
    return new CapacitySentences(this).targets();
  }

  /** The targets that a rate must meet to pass. */
  public List<Slo> targetsHeld() {
    return searches.get(0).targets();
  }
}
