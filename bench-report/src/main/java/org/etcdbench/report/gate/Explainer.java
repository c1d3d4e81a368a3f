package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.MetricReading.Counter;
import org.etcdbench.core.result.MetricReading.Histogram;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.gate.GateExplanation.Cause;
import org.etcdbench.report.gate.GateExplanation.Change;
import org.etcdbench.report.gate.GateExplanation.Rise;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.metric.WalCounter;
import org.etcdbench.report.stats.LogEstimate;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.OtherProcesses;
import org.etcdbench.report.util.Texts;

/**
 * Finds the figures of members and of their machine that changed together with a test's regression.
 *
 * @param interleaved whether the runs of the only baseline pair with those of the result
 */
record Explainer(
    GatedRow row, List<ScenarioResult> baselines, ScenarioResult now, boolean interleaved) {

  /** Regressions first, and then the figure that is furthest beyond its tolerance. */
  static final Comparator<GatedFigure> WORST_FIRST =
      Comparator.comparing(Explainer::failed).thenComparingDouble(Explainer::excess).reversed();

  /** About 10 figures are tested, so that one in ten explanations lists one by chance. */
  private static final double ALPHA = 0.01;

  private static final double MIN_RATIO = 1.03;

  /** A change of this size needs less evidence, and none with single runs. */
  private static final double LARGE_RATIO = 1.5;

  private static final double ALPHA_OF_LARGE = 0.05;

  /** Busy CPUs lengthen syncs too, by about as much as they slow down the test. */
  private static final double MIN_SYNC_RATIO = 1.5;

  /** In percent of all CPUs. */
  private static final double MIN_MACHINE_RISE_PCT = 10;

  /**
   * A figure of the members.
   *
   * @param values gives the figure for each run of a test, in the unit shown; NaN if unknown
   */
  private record Signal(String name, String unit, Function<ScenarioResult, DoubleStream> values) {
    static Signal ofRuns(String name, String unit, ToDoubleFunction<RunResult> value) {
      return new Signal(name, unit, row -> row.measuredRuns().stream().mapToDouble(value));
    }
  }

  private static final Signal SYNC = meanMs("WAL sync", EtcdMetric.WAL_SYNC);
  private static final Signal COMMIT = meanMs("backend commit", EtcdMetric.BACKEND_COMMIT);
  private static final Signal APPLY = meanMs("apply time", EtcdMetric.APPLY);

  private static final Signal MEAN_LATENCY =
      Signal.ofRuns(
          "mean latency", "ms", run -> Metrics.LATENCY_MEAN.of(Measured.of(run)) / Units.NS_PER_MS);

  /** {@code defaultBatchInterval} in etcd's {@code backend.go}. */
  private static final double COMMIT_INTERVAL_MS = 100;

  private static final List<Signal> SIGNALS =
      List.of(
          SYNC,
          COMMIT,
          APPLY,
          Signal.ofRuns("GC cycles per 10,000 requests", "", Explainer::gcCycles));

  /**
   * Explains the tests that have a regression, the one furthest beyond its tolerance first. Tests
   * that are inconclusive, but estimated beyond a tolerance, follow if their cause is known.
   */
  static List<GateExplanation> explain(List<Explainer> tests, List<GatedFigure> figures) {
    Map<GatedRow, List<GatedFigure>> worse = new LinkedHashMap<>();
    figures.stream()
        .filter(Explainer::isWorse)
        .sorted(WORST_FIRST)
        .forEach(
            one -> worse.computeIfAbsent(one.candidate().row(), row -> new ArrayList<>()).add(one));
    Map<GatedRow, List<Explainer>> byRow = Groups.by(tests, Explainer::row);
    List<GateExplanation> explanations = new ArrayList<>();
    worse.forEach(
        (row, own) ->
            byRow.getOrDefault(row, List.of()).stream()
                .findFirst()
                .map(test -> test.explain(own))
                .filter(one -> failed(own.get(0)) || one.cause() != Cause.OTHER)
                .ifPresent(explanations::add));
    return explanations;
  }

  /** Whether the estimate is worse than the tolerance allows. */
  static boolean isWorse(GatedFigure figure) {
    return excess(figure) > 1;
  }

  private static boolean failed(GatedFigure figure) {
    return figure.verdict() == GateVerdict.REGRESSION;
  }

  /** Above 1 if the estimate is worse than the tolerance allows. */
  private static double excess(GatedFigure figure) {
    return figure.candidate().degradation() / (1 + figure.candidate().tolerance());
  }

  private static Metric metric(GatedFigure figure) {
    return figure.candidate().difference().metric();
  }

  /** Explains the figures that are beyond their tolerance, any regression first. */
  private GateExplanation explain(List<GatedFigure> worse) {
    List<GatedFigure> failed = worse.stream().filter(Explainer::failed).toList();
    List<Change> changes = changes(failed.stream().map(Explainer::metric).toList());
    List<GatedFigure> explained = failed.isEmpty() ? worse : failed;
    Indicator others = OtherProcesses.indicator(Stream.concat(baselines.stream(), Stream.of(now)));
    Optional<Change> machine =
        machine("CPU use of other processes", others)
            .or(() -> machine("CPU steal time", Indicator.MACHINE_STOLEN_PCT))
            .filter(
                any ->
                    explained.stream()
                        .map(Explainer::metric)
                        .anyMatch(Explainer::dependsOnMachine));
    machine.ifPresent(change -> changes.add(0, change));
    OptionalDouble slowdown =
        worse.stream()
            .filter(one -> metric(one).cost().isEmpty())
            .mapToDouble(one -> one.candidate().degradation())
            .min();
    Rise rise = rise(explained).orElse(null);
    double margin = machine.isPresent() ? MIN_SYNC_RATIO : 1;
    for (Change change : changes) {
      boolean sync = change.name().equals(SYNC.name()) && slowdown.isPresent();
      if (sync && ratio(change) >= Math.max(MIN_SYNC_RATIO, margin * slowdown.getAsDouble())) {
        changes.remove(change);
        changes.add(0, change);
        return new GateExplanation(row, Cause.DISK, changes, rise);
      }
    }
    return new GateExplanation(
        row, machine.isPresent() ? Cause.MACHINE : Cause.OTHER, changes, rise);
  }

  /**
   * Sizes the explanation by the latency that rose least. A lower throughput is a higher mean
   * latency.
   */
  private Optional<Rise> rise(List<GatedFigure> worse) {
    if (Stream.of(SYNC, COMMIT, APPLY, cost(Metrics.CPU))
        .allMatch(signal -> Double.isNaN(increase(signal)))) {
      return Optional.empty();
    }
    return worse.stream()
        .filter(figure -> !figure.lowerBound())
        .map(figure -> figure.candidate().difference())
        .filter(difference -> difference.metric().cost().isEmpty())
        .map(
            difference ->
                difference.metric().unit() == Metric.Unit.NS
                    ? rise(
                        difference.metric(),
                        (difference.other() - difference.base()) / Units.NS_PER_MS)
                    : rise(Metrics.LATENCY_MEAN, increase(MEAN_LATENCY)))
        .filter(rise -> rise.totalMs() > 0)
        .min(Comparator.comparingDouble(Rise::totalMs));
  }

  /**
   * With several clients, a request also waits for the sync in progress, and for the work of the
   * other clients. Applying takes CPU time, so only the larger of the two counts.
   */
  private Rise rise(Metric latency, double totalMs) {
    int clients = now.scenario().clients().orElse(1);
    double cpuMs = added(cost(Metrics.CPU)) * Units.NS_PER_US / Units.NS_PER_MS;
    double explainedMs =
        Math.min(2, clients) * added(SYNC)
            + commitMs(latency)
            + clients * Math.max(added(APPLY), cpuMs);
    return new Rise(latency, totalMs, Math.min(totalMs, explainedMs));
  }

  /** A commit delays only the requests that overlap it, which may be all of the slowest ones. */
  private double commitMs(Metric latency) {
    double addedMs = added(COMMIT);
    if (addedMs == 0
        || !(latency.equals(Metrics.LATENCY_MEAN) || latency.equals(Metrics.LATENCY_P50))) {
      return addedMs;
    }
    return addedMs * Math.min(1, (current(COMMIT) + current(MEAN_LATENCY)) / COMMIT_INTERVAL_MS);
  }

  private double current(Signal signal) {
    return StatUtils.mean(values(List.of(now), signal));
  }

  /** The increase; 0 if the figure fell or is unknown. */
  private double added(Signal signal) {
    double increase = increase(signal);
    return increase > 0 ? increase : 0;
  }

  /** The difference of the means; NaN if either is unknown. */
  private double increase(Signal signal) {
    return current(signal) - StatUtils.mean(values(baselines, signal));
  }

  /** The largest change comes first. A metric that failed does not explain itself. */
  private List<Change> changes(List<Metric> failed) {
    Stream<Signal> costs =
        Metrics.COSTS.stream()
            .filter(cost -> !failed.contains(cost))
            .filter(
                cost -> baselines.stream().allMatch(row -> WalCounter.comparable(cost, row, now)))
            .map(this::cost);
    return Stream.concat(SIGNALS.stream(), costs)
        .flatMap(signal -> change(signal).stream())
        .sorted(Comparator.comparingDouble(change -> -Math.abs(Math.log(ratio(change)))))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static boolean dependsOnMachine(Metric metric) {
    return metric.cost().isEmpty() || metric.equals(Metrics.CPU);
  }

  private static double ratio(Change change) {
    return change.value() / change.baseline();
  }

  private Optional<Change> change(Signal signal) {
    double[] before = values(baselines, signal);
    double[] after = values(List.of(now), signal);
    Change change =
        new Change(signal.name(), signal.unit(), StatUtils.mean(before), StatUtils.mean(after));
    double size = Math.max(ratio(change), 1 / ratio(change));
    boolean pairs = interleaved && before.length == after.length;
    boolean changed =
        size >= MIN_RATIO
            && (pairs ? LogEstimate.trimmed(before, after) : LogEstimate.unpaired(before, after))
                .map(
                    estimate ->
                        estimate.pBeyond(1) <= (size >= LARGE_RATIO ? ALPHA_OF_LARGE : ALPHA))
                .orElse(size >= LARGE_RATIO);
    return changed ? Optional.of(change) : Optional.empty();
  }

  private static double[] values(List<ScenarioResult> rows, Signal signal) {
    return rows.stream()
        .flatMapToDouble(signal.values())
        .filter(value -> value > 0 && Double.isFinite(value))
        .toArray();
  }

  /** Interleaved results share the machine's state, so it cannot explain their difference. */
  private Optional<Change> machine(String name, Indicator indicator) {
    double before = mean(baselines, indicator);
    double after = mean(List.of(now), indicator);
    return !interleaved && after - before >= MIN_MACHINE_RISE_PCT
        ? Optional.of(new Change(name, "%", before, after))
        : Optional.empty();
  }

  private static double mean(List<ScenarioResult> rows, Indicator indicator) {
    return rows.stream()
        .flatMap(row -> row.foundCause().stream())
        .flatMapToDouble(cause -> cause.indicator(indicator).stream())
        .average()
        .orElse(Double.NaN);
  }

  private Signal cost(Metric cost) {
    Metric scored = cost.atEqualWork(Stream.concat(baselines.stream(), Stream.of(now)).toList());
    return new Signal(
        Texts.join(" ", cost.title(), cost.unit().basis()),
        cost.unit().scaledSymbol(),
        row -> scored.supportedOverRuns(row).stream().mapToDouble(cost.unit()::scaled));
  }

  /** The mean of a histogram over all members and labels. */
  private static Signal meanMs(String name, EtcdMetric metric) {
    return Signal.ofRuns(
        name,
        "ms",
        run -> {
          List<Histogram> series = readings(run, metric, Histogram.class);
          double seconds = series.stream().mapToDouble(Histogram::sum).sum();
          return Units.MS_PER_S * seconds / series.stream().mapToLong(Histogram::count).sum();
        });
  }

  private static double gcCycles(RunResult run) {
    List<Counter> cycles = readings(run, EtcdMetric.GC_CYCLES, Counter.class);
    return 10_000
        * cycles.stream().mapToDouble(Counter::increase).sum()
        / Measured.of(run).requests();
  }

  private static <T extends MetricReading> List<T> readings(
      RunResult run, EtcdMetric metric, Class<T> type) {
    return run.observations().stream()
        .flatMap(observed -> observed.members().stream())
        .flatMap(member -> member.series(metric, type).stream())
        .toList();
  }
}
