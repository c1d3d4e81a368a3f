package org.etcdbench.report.metric;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.stats.Sample;

/**
 * A named quantity that is computed from a measurement.
 *
 * @param name the name in files and on the command line, such as {@code latency.p99}
 * @param leastOk the minimum number of successful requests for a meaningful value, at least 0
 * @param value computes the value; NaN without data
 */
public record Metric(
    String name, Unit unit, Better better, long leastOk, ToDoubleFunction<Measured> value) {

  private static final double PERCENT = 100;

  public Metric {
    Objects.requireNonNull(name, "name is null");
    Objects.requireNonNull(unit, "unit is null");
    Objects.requireNonNull(better, "better is null");
    Objects.requireNonNull(value, "value is null");
    if (leastOk < 0) {
      throw new IllegalArgumentException("leastOk must be >= 0, got: " + leastOk);
    }
  }

  /** Units of metrics. */
  public enum Unit {
    /** Requests per second. */
    OPS_PER_SEC,
    /** Nanoseconds. */
    NS,
    /** A share, in percent. */
    PERCENT,
    /** A number of requests. */
    COUNT,
    /** Nanoseconds of members' CPU time for each request. */
    CPU_NS,
    /** Bytes of memory. */
    BYTES,
    /** Bytes for each write. */
    BYTES_PER_WRITE
  }

  /** The direction in which a metric improves. */
  public enum Better {
    /** More is better. */
    HIGHER,
    /** Less is better. */
    LOWER,
    /** The value is an input, so neither direction is better. */
    NEITHER
  }

  /** The cost of the members that this metric stands for; empty for other metrics. */
  public Optional<MemberCost> cost() {
    return Arrays.stream(MemberCost.values()).filter(cost -> cost.label().equals(name)).findFirst();
  }

  /**
   * Returns this metric for comparing the given tests. A faster build stores more in the same time,
   * so memory is estimated at the lowest revision that a run with the same number reached. Other
   * metrics are returned unchanged.
   */
  public Metric atEqualWork(List<ScenarioResult> compared) {
    Optional<MemberCost> memory = cost().filter(MemberCost::memory);
    if (memory.isEmpty()) {
      return this;
    }
    Map<Integer, Double> revisions =
        compared.stream()
            .flatMap(row -> Measured.of(row).costs().stream())
            .filter(run -> run.lastRevision() > 0)
            .collect(Collectors.toMap(RunCosts::run, RunCosts::lastRevision, Math::min));
    return new Metric(
        name,
        unit,
        better,
        leastOk,
        measured ->
            measured.meanOfRuns(
                run -> run.memoryAt(memory.get(), revisions.getOrDefault(run.run(), Double.NaN))));
  }

  /** The value, regardless of the number of requests; NaN without data. */
  public double of(Measured measured) {
    return value.applyAsDouble(measured);
  }

  /**
   * The value; NaN if it is withheld or based on fewer than {@link #leastOk} successful requests.
   * An imported value without a request count is accepted.
   */
  public double ifSupported(Measured measured) {
    return measured.okCount() < leastOk || withheldBy(measured.verdict())
        ? Double.NaN
        : of(measured);
  }

  /**
   * Returns whether the verdict withholds this metric. A service time is withheld together with its
   * response time, because a delayed generator also reads responses late.
   */
  public boolean withheldBy(Verdict verdict) {
    List<Slo.Figure> withheld = verdict.withheld();
    return withheld != null
        && withheld.stream()
            .anyMatch(
                figure -> name.equals(figure.metric()) || name.equals("service." + figure.label()));
  }

  /** One value per measured run, as the sample for confidence intervals. */
  public Sample overRuns(ScenarioResult row) {
    return Sample.of(Measured.runs(row).stream().mapToDouble(this::of).toArray());
  }

  /**
   * The half-width of the 95% t-interval around the value of all runs combined, in the metric's
   * unit; NaN with fewer than two runs. Uses the jackknife (Tukey 1958), which equals the
   * t-interval of the mean for equally weighted runs and otherwise stays centered on the printed
   * value. Use only for rates and means: an uncertain quantile may not change when a run is left
   * out.
   */
  public double halfWidth95(ScenarioResult row) {
    if (row.importedRow().isPresent()) {
      return overRuns(row).halfWidth95();
    }
    List<RunResult> runs = row.measuredRuns();
    double all = of(Measured.of(row));
    double[] pseudoValues = new double[runs.size()];
    for (int left = 0; left < runs.size(); left++) {
      List<RunResult> others = new ArrayList<>(runs);
      others.remove(left);
      pseudoValues[left] = runs.size() * all - others.size() * of(Measured.ofRuns(others));
    }
    return Sample.of(pseudoValues).halfWidth95();
  }

  /** Returns {@link #halfWidth95} as a percentage of the value. */
  public double errorPct95(ScenarioResult row) {
    return PERCENT * halfWidth95(row) / of(Measured.of(row));
  }

  /**
   * One value per run that measured something; NaN for a run that has fewer than {@link #leastOk}
   * successful requests, and for every run if the metric is withheld.
   */
  public List<Double> supportedOverRuns(ScenarioResult row) {
    boolean withheld = withheldBy(row.verdict());
    return Measured.runs(row).stream()
        .map(run -> withheld ? Double.NaN : ifSupported(run))
        .toList();
  }
}
