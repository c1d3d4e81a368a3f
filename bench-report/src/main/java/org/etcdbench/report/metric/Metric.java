package org.etcdbench.report.metric;

import static org.etcdbench.core.util.Units.PERCENT;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.MemberCosts;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScenarioSummary;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.stats.Sample;
import org.jspecify.annotations.Nullable;

/**
 * A named quantity that is computed from a measurement. Comparisons, gates, trends and formats
 * learn everything about a metric from this declaration.
 *
 * @param name the name in files and on the command line, such as {@code latency.p99}
 * @param leastOk the minimum number of successful requests for a meaningful value, at least 0
 * @param value computes the value; NaN without data
 * @param title the name for people, such as {@code p99 latency}
 * @param aggregation how the runs of a test combine into one value
 * @param summaryValue reads the value from a summary, without the runs; null if summaries lack it
 */
public record Metric(
    String name,
    Unit unit,
    Better better,
    long leastOk,
    ToDoubleFunction<Measured> value,
    String title,
    Aggregation aggregation,
    @Nullable ToDoubleFunction<ScenarioSummary> summaryValue) {

  private static final Map<String, MemberCost> COSTS_BY_LABEL =
      Maps.uniqueIndex(Arrays.asList(MemberCost.values()), MemberCost::label);

  public Metric {
    Objects.requireNonNull(name, "name is null");
    Objects.requireNonNull(unit, "unit is null");
    Objects.requireNonNull(better, "better is null");
    Objects.requireNonNull(value, "value is null");
    Objects.requireNonNull(title, "title is null");
    Objects.requireNonNull(aggregation, "aggregation is null");
    if (leastOk < 0) {
      throw new IllegalArgumentException("leastOk must be >= 0, got: " + leastOk);
    }
  }

  /** Units of metrics. */
  public enum Unit {
    /** Requests per second. */
    OPS_PER_SEC("1/s", "", 1, "/s"),
    /** Nanoseconds. */
    NS("ns", "", Units.NS_PER_MS, "ms"),
    /** A share, in percent. */
    PERCENT("%", "", 1, "%"),
    /** A number of requests. */
    COUNT("1", "", 1, ""),
    /** Nanoseconds of members' CPU time for each request. */
    CPU_NS("ns", "per request", Units.NS_PER_US, "us"),
    /** Bytes of memory. */
    BYTES("B", "", Units.BYTES_PER_MIB, "MiB"),
    /** Bytes for each write. */
    BYTES_PER_WRITE("B", "per write", 1, "B");

    private final String symbol;
    private final String basis;
    private final double scale;
    private final String scaledSymbol;

    Unit(String symbol, String basis, double scale, String scaledSymbol) {
      this.symbol = symbol;
      this.basis = basis;
      this.scale = scale;
      this.scaledSymbol = scaledSymbol;
    }

    /** The symbol of unscaled values, such as {@code ns}. */
    public String symbol() {
      return symbol;
    }

    /** The work that a cost is divided by, such as {@code per write}; empty for other units. */
    public String basis() {
      return basis;
    }

    /** Converts a value to the size that people read, such as milliseconds. */
    public double scaled(double value) {
      return value / scale;
    }

    /** The symbol of {@link #scaled} values, such as {@code ms}; empty for a count. */
    public String scaledSymbol() {
      return scaledSymbol;
    }

    /** Formats a value for people, precisely enough to show a change of 1%. */
    public String format(double value) {
      return switch (this) {
        case OPS_PER_SEC, PERCENT, COUNT -> number(value) + scaledSymbol;
        case NS, CPU_NS, BYTES, BYTES_PER_WRITE -> number(value) + " " + scaledSymbol;
      };
    }

    /** Like {@link #format}, without the symbol. */
    public String number(double value) {
      double scaled = scaled(value);
      return switch (this) {
        case OPS_PER_SEC -> Units.fixed(scaled, Units.decimalsForRate(scaled));
        case NS -> Units.fixed(scaled, Units.decimalsForMs(scaled));
        case CPU_NS, BYTES -> threeDigits(scaled);
        case BYTES_PER_WRITE -> Units.number(Math.round(scaled));
        case PERCENT -> Units.fixed(scaled, 1);
        case COUNT -> Units.fixed(scaled, 0);
      };
    }

    private static String threeDigits(double value) {
      return value < 99.95 ? Units.fixed(value, 1) : Units.number(Math.round(value));
    }
  }

  /** How the runs of a test combine into one value. */
  public enum Aggregation {
    /** A total of all runs, divided by their time or their requests. */
    MEAN,
    /** A quantile of the requests of all runs. */
    QUANTILE,
    /** The greatest value of any request. */
    MAX,
    /** The total of all runs. */
    SUM,
    /** The mean of one value for each run. Iterations and phases have no value. */
    MEAN_OF_RUNS,
    /** Like {@link #MEAN_OF_RUNS}, for a peak that grows with the data that the members store. */
    MEAN_OF_PEAKS;

    /** Whether there is one value for each run, instead of one for each iteration. */
    public boolean perRun() {
      return this == MEAN_OF_RUNS || this == MEAN_OF_PEAKS;
    }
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
    return Optional.ofNullable(COSTS_BY_LABEL.get(name));
  }

  /**
   * Returns this metric for comparing the given tests. A faster build stores more in the same time,
   * so memory is estimated at one revision for all runs with the same number: their median, or the
   * last test's if that is lower. For two tests, this is the lower of both. Other metrics are
   * returned unchanged.
   */
  public Metric atEqualWork(List<ScenarioResult> compared) {
    return atEqualWork(compared, List.of());
  }

  /** Like {@link #atEqualWork(List)}, also for other tests, which do not affect the revision. */
  public Metric atEqualWork(List<ScenarioResult> compared, List<ScenarioResult> others) {
    Optional<MemberCost> memory = cost().filter(MemberCost::memory);
    if (memory.isEmpty()) {
      return this;
    }
    Map<Integer, List<Double>> reached = new HashMap<>();
    IdentityHashMap<RunCosts, MemberCosts> fitted = new IdentityHashMap<>();
    for (ScenarioResult row : Iterables.concat(compared, others)) {
      List<RunCosts> runs = Measured.of(row).costs();
      List<MemberCosts> costs = MemberCosts.withSlopes(runs.stream().map(RunCosts::all).toList());
      IntStream.range(0, runs.size()).forEach(i -> fitted.put(runs.get(i), costs.get(i)));
    }
    for (ScenarioResult row : compared) {
      for (RunCosts run : Measured.of(row).costs()) {
        double revision = run.all().lastRevision();
        if (revision > 0) {
          reached.computeIfAbsent(run.run(), first -> new ArrayList<>()).add(revision);
        }
      }
    }
    Map<Integer, Double> revisions =
        Map.copyOf(Maps.transformValues(reached, Metric::commonRevision));
    ToDoubleFunction<RunCosts> bytes =
        run ->
            fitted
                .getOrDefault(run, run.all())
                .memoryAt(memory.get(), revisions.getOrDefault(run.run(), Double.NaN));
    return new Metric(
        name,
        unit,
        better,
        leastOk,
        measured -> measured.meanOfRuns(bytes),
        title,
        aggregation,
        null);
  }

  /** The lowest revision of all would let one slow result put the others out of reach. */
  private static double commonRevision(List<Double> reached) {
    return Math.min(Median.lower(reached), reached.get(reached.size() - 1));
  }

  /**
   * Returns this metric for any number of requests. A percentile that has too few is replaced by
   * its lower bound, with 95% confidence. Other metrics are returned unchanged.
   */
  public Metric lowerBound() {
    return value instanceof Percentile percentile ? bounded(percentile::atLeastNs) : this;
  }

  /** Like {@link #lowerBound}, from above. That needs 3 ÷ (1 − p) requests: about 300 for p99. */
  public Metric upperBound() {
    return value instanceof Percentile percentile ? bounded(percentile::atMostNs) : this;
  }

  private Metric bounded(ToDoubleFunction<Measured> bound) {
    return new Metric(name, unit, better, 1, bound, title, aggregation, null);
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
    return Sample.of(Jackknife.pseudoValues(this, row)).halfWidth95();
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
