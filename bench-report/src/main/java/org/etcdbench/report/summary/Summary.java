package org.etcdbench.report.summary;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.metric.Metric;

/**
 * What a reader wants to know first. All texts are sentences, or parts of them, without any layout.
 *
 * <p>Throughput and latency are those of all runs of a test together, and a change is the quotient
 * of two such figures.
 *
 * @param title what was measured: {@code etcd 3.5.16: 7 members compared with 3}
 * @param standing whether the figures hold, why not, and the command that helps
 * @param answer what they come to, as plain text; may be empty
 * @param certainty how sure that is, as a sentence; empty where nothing says it
 * @param key what the tests are compared by
 * @param values of that key, the base first; a single one where nothing is compared
 * @param latency what the latencies of all figures are: the mean where throughput is compared, and
 *     otherwise p99 if it is known
 * @param tests in the order of the profile
 * @param objectives the user's own targets, and what became of them
 * @param faultTolerance how many members may fail, as a sentence; empty where that is not known
 * @param bottleneck what limited the load: {@code CPU}, {@code CPU (10 of 14)}, {@code none found};
 *     empty where nobody looked
 * @param caveats what the figures are not good for, a sentence each, the most important one first
 * @param notes how many remarks the full report has
 * @param headline the answer of a comparison, line by line; empty for other results
 * @param explanation which members slow writes down, or would after a failure; empty if none does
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
    List<String> caveats,
    int notes,
    Headline headline,
    List<String> explanation) {
  /** Without an explanation. */
  public Summary(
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
      List<String> caveats,
      int notes,
      Headline headline) {
    this(
        title,
        standing,
        answer,
        certainty,
        key,
        values,
        latency,
        tests,
        objectives,
        faultTolerance,
        bottleneck,
        caveats,
        notes,
        headline,
        List.of());
  }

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
    caveats = List.copyOf(caveats);
    explanation = List.copyOf(explanation);
    Objects.requireNonNull(headline, "headline is null");
  }

  /** Without a headline. */
  public Summary(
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
      List<String> caveats,
      int notes) {
    this(
        title,
        standing,
        answer,
        certainty,
        key,
        values,
        latency,
        tests,
        objectives,
        faultTolerance,
        bottleneck,
        caveats,
        notes,
        Headline.NONE);
  }

  /** Of a result, compared by what tells most, with the targets that it was measured for. */
  public static Summary of(BenchResult result) {
    return of(result, result.profile().objectives());
  }

  /** The same with other targets. */
  public static Summary of(BenchResult result, List<Slo> slos) {
    return of(result, Comparison.by(Comparison.mostTelling(result), result), slos);
  }

  /** The same, for callers that already have the result's comparison. */
  public static Summary of(BenchResult result, Comparison comparison, List<Slo> slos) {
    return new Summarizer(List.of(result), comparison, slos).summary();
  }

  /** Of a comparison of these results. */
  public static Summary of(Comparison comparison, List<BenchResult> results) {
    return new Summarizer(results, comparison, List.of()).summary();
  }

  /**
   * Of a result that is still being measured: preliminary, whatever it will come to.
   *
   * @param done how many repetitions there are
   * @param all how many there will be
   */
  public static Summary soFar(BenchResult result, int done, int all) {
    Summary now = of(result);
    String reason = done + " of " + all + " runs per test so far.";
    return now.with(new Standing(Standing.Badge.PRELIMINARY, reason, ""));
  }

  /** The same with another suggested command; empty for none. */
  public Summary withCommand(String command) {
    return with(new Standing(standing.badge(), standing.reason(), command));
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
        caveats,
        notes,
        headline,
        explanation);
  }

  /** Whether there is anything to compare. */
  public boolean compares() {
    return tests.stream().anyMatch(test -> test.figures().size() > 1);
  }

  /** The marks of all tests, each once. */
  public List<Mark> marks() {
    return tests.stream().flatMap(test -> test.marks().stream()).distinct().sorted().toList();
  }

  /** The {@link #faultTolerance}; empty if the headline already states it. */
  public String separateFaultTolerance() {
    boolean sizes = key.ofScenario().filter(ScenarioKey.MEMBERS::equals).isPresent();
    return sizes && !headline.isEmpty() ? "" : faultTolerance;
  }

  /** Why latency targets skipped some tests, and what to do about it; empty if none did. */
  public Optional<String> skippedTests() {
    return objectives.stream()
            .flatMap(one -> one.outcomes().stream())
            .anyMatch(one -> one.skipped() > 0)
        ? Optional.of(
            "Latency targets skip tests that the CPU quota throttled. To include them, use -p member-cpus=shared or a number of CPUs.")
        : Optional.empty();
  }

  /** Whether a target was missed. */
  public boolean missed() {
    return objectives.stream().anyMatch(Objective::missed);
  }

  /** {@code p99 latency}, or what else the latencies are. */
  public String latencyName() {
    return latency.name().replace("latency.", "") + " latency";
  }
}
