package org.etcdbench.report.summary;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.DefaultComparison;
import org.etcdbench.report.metric.Metric;

/**
 * The main findings of a result, as plain text and figures without layout.
 *
 * <p>Throughput and latency are computed over all runs of a test, and a change is the ratio of two
 * such figures.
 *
 * @param title such as {@code etcd 3.5.16: 7 members compared with 3}
 * @param standing the reliability of the figures
 * @param answer the conclusion; may be empty
 * @param certainty a sentence on the confidence of the answer; may be empty
 * @param key the key by which tests are compared
 * @param values the key's values, the baseline first; only one if nothing is compared
 * @param latency the latency metric of all figures: the mean if throughput is compared, and
 *     otherwise p99 if it is known
 * @param tests in the order of the profile
 * @param objectives the user's targets and their outcomes
 * @param faultTolerance a sentence on how many members may fail; empty if unknown
 * @param bottleneck such as {@code CPU}, {@code CPU (10 of 14)} or {@code none found}; empty if not
 *     analyzed
 * @param conditions the caveats that describe how the figures were measured, and call for no action
 * @param notes the number of notes in the full report
 * @param headline the answer of a comparison, line by line; empty for other results
 * @param explanation which members slow writes down, or would after a failure, and the verdicts of
 *     imported checks that the answer lacks
 * @param warnings the caveats that call for action
 */
public record Summary(
    String title,
    Standing standing,
    String answer,
    String certainty,
    ComparedKey key,
    List<String> values,
    Metric latency,
    List<TestRow> tests,
    List<Objective> objectives,
    String faultTolerance,
    String bottleneck,
    List<String> conditions,
    int notes,
    Headline headline,
    List<String> explanation,
    List<String> warnings) {
  public Summary {
    Objects.requireNonNull(title, "title is null");
    Objects.requireNonNull(standing, "standing is null");
    Objects.requireNonNull(answer, "answer is null");
    Objects.requireNonNull(certainty, "certainty is null");
    Objects.requireNonNull(key, "key is null");
    values = List.copyOf(values);
    Objects.requireNonNull(latency, "latency is null");
    tests = List.copyOf(tests);
    objectives = List.copyOf(objectives);
    Objects.requireNonNull(faultTolerance, "faultTolerance is null");
    Objects.requireNonNull(bottleneck, "bottleneck is null");
    conditions = List.copyOf(conditions);
    explanation = List.copyOf(explanation);
    warnings = List.copyOf(warnings);
    Objects.requireNonNull(headline, "headline is null");
  }

  /** Summarizes a result by its default comparison key, with the targets of its profile. */
  public static Summary of(BenchResult result) {
    return of(result, result.profile().objectives());
  }

  /** Summarizes a result with the given targets. */
  public static Summary of(BenchResult result, List<Slo> slos) {
    return of(result, DefaultComparison.of(result), slos);
  }

  /** Summarizes a result whose comparison is already computed. */
  public static Summary of(BenchResult result, Comparison comparison, List<Slo> slos) {
    return new Summarizer(List.of(result), comparison, slos).summary();
  }

  /** Summarizes a comparison of the given results, without targets. */
  public static Summary of(Comparison comparison, List<BenchResult> results) {
    return new Summarizer(results, comparison, List.of()).summary();
  }

  /** The changes that the first screen of such a result shows; only an ordinary run has any. */
  public List<HeadlineChange> shownChanges(ResultKind kind) {
    return kind == ResultKind.RUN ? headline.changes() : List.of();
  }

  /** Returns a copy with another text for the suggested command, if any; an empty one omits it. */
  public Summary withCommand(Function<ResultCommand, String> text) {
    ResultCommand suggestion = standing.suggestion();
    return suggestion == null
        ? this
        : with(new Standing(standing.badge(), standing.reason(), text.apply(suggestion), null));
  }

  /** Returns a copy with another suggested command, which a terminal can adapt. */
  public Summary suggesting(ResultCommand command) {
    return with(Standing.of(standing.badge(), standing.reason(), Optional.of(command)));
  }

  private Summary with(Standing other) {
    return new Summary(
        title,
        other,
        answer,
        certainty,
        key,
        values,
        latency,
        tests,
        objectives,
        faultTolerance,
        bottleneck,
        conditions,
        notes,
        headline,
        explanation,
        warnings);
  }

  /** Sentences on the limitations of the figures: their conditions, then the warnings. */
  public List<String> caveats() {
    return Stream.concat(conditions.stream(), warnings.stream()).toList();
  }

  /** Whether any test has figures for more than one value. */
  public boolean compares() {
    return tests.stream().anyMatch(test -> test.figures().size() > 1);
  }

  public List<Mark> marks() {
    return tests.stream().flatMap(test -> test.marks().stream()).distinct().sorted().toList();
  }

  /** The {@link #faultTolerance}; empty if the headline already states it. */
  public String separateFaultTolerance() {
    boolean sizes = key.ofScenario().filter(ScenarioKey.MEMBERS::equals).isPresent();
    return sizes && !headline.isEmpty() ? "" : faultTolerance;
  }

  /** Whether a target was missed. */
  public boolean missed() {
    return objectives.stream().anyMatch(Objective::missed);
  }

  /** The name of the latency metric, such as {@code p99 latency}. */
  public String latencyName() {
    return latency.title();
  }
}
