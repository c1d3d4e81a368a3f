package org.etcdbench.report.gate;

import com.google.common.base.Suppliers;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.RowPattern;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.util.TlsChange;

/**
 * Compares a result with earlier results, treating each result as one sample.
 *
 * <p>A regression must exceed the usual variation between results. Variation between runs
 * underestimates that, because the runs of a result share a process, a time of day and background
 * load. Interleaved results share these too, so {@link Gate} compares them by their runs.
 */
public final class ResultGate {
  private final GateBaseline baseline;
  private final BenchResult result;
  private final GateRules rules;
  private final StartSpreads spreads;
  private final List<RowPattern> rows;
  private final List<Gate> pairs;
  private final Supplier<GateReport> report = Suppliers.memoize(this::decide);

  /**
   * Creates a gate for the matching rows.
   *
   * @param spreads the variation between results, where the user specified it
   * @param rows the rows to check; empty for all
   * @throws IllegalArgumentException if a pattern matches no row
   */
  public ResultGate(
      GateBaseline baseline,
      BenchResult result,
      GateRules rules,
      StartSpreads spreads,
      List<RowPattern> rows) {
    this.baseline = baseline;
    this.result = result;
    this.rules = rules;
    this.spreads = spreads;
    this.rows = List.copyOf(rows);
    this.pairs = baseline.results().stream().map(of -> new Gate(of, result, rules, rows)).toList();
  }

  /** A message if a valid result lacks baseline tests because its profile differs; else empty. */
  public List<String> ofAnotherProfile() {
    String before = baseline.newest().profile().name();
    boolean another = !before.equals(result.profile().name());
    return another && result.valid() && !invalid().isEmpty()
        ? List.of(
            "the baseline "
                + baseline.newest().id()
                + " used profile "
                + before
                + ", but "
                + result.id()
                + " used "
                + result.profile().name())
        : List.of();
  }

  /** The reasons why the result cannot be judged and must not pass; empty if it is valid. */
  public List<String> invalid() {
    return newest().invalid(() -> usable().isEmpty() ? Optional.empty() : Optional.of(judge()));
  }

  /** The reasons why no baseline result is usable; empty if at least one is. */
  public List<String> invalidBaseline() {
    return usable().isEmpty() ? newest().invalidBaseline() : List.of();
  }

  private List<BenchResult> usable() {
    return pairs.stream()
        .filter(gate -> gate.invalidBaseline().isEmpty())
        .map(Gate::baseline)
        .toList();
  }

  /**
   * The differences that make the results incomparable. The fingerprints of interleaved results may
   * differ on purpose.
   */
  public List<String> mismatches() {
    Set<String> all = new LinkedHashSet<>(interleaved() ? List.of() : differences());
    pairs.forEach(gate -> all.addAll(gate.comparability().baselineObjections(baseline.setups())));
    return List.copyOf(all);
  }

  private boolean interleaved() {
    return baseline.results().size() == 1 && InterleavingCheck.of(baseline.newest(), result);
  }

  private List<String> differences() {
    Set<String> all = new LinkedHashSet<>();
    pairs.forEach(gate -> all.addAll(gate.comparability().mismatches()));
    return List.copyOf(all);
  }

  /**
   * Differences that do not prevent a comparison. The differences are those from the newest result
   * that is no outlier, so that the cause of a regression is named for as long as it fails.
   */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(interleaved() ? differences() : List.of());
    boolean judged = invalid().isEmpty() && invalidBaseline().isEmpty();
    List<String> outliers = judged ? judge().outliers() : List.of();
    notes.addAll(
        pairs.stream()
            .filter(pair -> !outliers.contains(pair.baseline().id()))
            .reduce((older, newer) -> newer)
            .or(() -> judged ? newestOfBaseline() : Optional.empty())
            .orElse(newest())
            .comparability()
            .notes());
    // older results affect the baseline too, for as long as they are part of it
    usable().forEach(earlier -> TlsChange.between(earlier, result).ifPresent(notes::add));
    return notes.stream().distinct().toList();
  }

  private Optional<Gate> newestOfBaseline() {
    return baseline.find(judge().baseline()).map(one -> new Gate(one, result, rules, rows));
  }

  /**
   * Returns this gate after checking that no tolerance is silently ignored. Which latencies join
   * the default metrics depends on the tests, so the rules alone cannot tell.
   *
   * @throws IllegalArgumentException if a tolerance names a metric that no test is checked for
   */
  public ResultGate requireUsedTolerances() {
    Checks checks = new Checks(rules, result);
    Stream<Metric> added = result.scenarios().stream().flatMap(row -> checks.added(row).stream());
    rules
        .tolerances()
        .requireAmong(Stream.concat(rules.metrics().stream(), added).distinct().toList());
    return this;
  }

  private Gate newest() {
    return pairs.get(pairs.size() - 1);
  }

  /** Judges the result. {@link #invalid} and {@link #invalidBaseline} must both be empty. */
  public GateReport judge() {
    return report.get();
  }

  private GateReport decide() {
    return interleaved()
        ? newest().judge()
        : new ResultComparison(baseline, usable(), result, rules, spreads)
            .judge(newest().comparison());
  }
}
