package org.etcdbench.report.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import org.apache.commons.math3.stat.StatUtils;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.Indicator;
import org.etcdbench.core.result.MemberCost;
import org.etcdbench.core.result.MetricReading.Counter;
import org.etcdbench.core.result.MetricReading.Histogram;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.report.gate.GateExplanation.Cause;
import org.etcdbench.report.gate.GateExplanation.Change;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.LogEstimate;

/**
 * Finds the figures of members and of their machine that changed together with a test's regression.
 *
 * @param interleaved whether the runs of the only baseline pair with those of the result
 */
record Explainer(
    GatedRow row, List<ScenarioResult> baselines, ScenarioResult now, boolean interleaved) {

  /** About 10 figures are tested, so that one in ten explanations lists one by chance. */
  private static final double ALPHA = 0.01;

  private static final double MIN_RATIO = 1.03;

  /** Single runs do not show the noise. */
  private static final double MIN_RATIO_WITHOUT_TEST = 1.5;

  /** A busy CPU lengthens syncs too, but by less. */
  private static final double MIN_SYNC_RATIO = 1.5;

  /** In percent of all CPUs. */
  private static final double MIN_MACHINE_RISE_PCT = 10;

  /** A figure of one run, in the unit shown; NaN if unknown. */
  private record Signal(String name, String unit, ToDoubleFunction<RunResult> value) {}

  private static final Signal SYNC = meanMs("WAL sync", "etcd_disk_wal_fsync_duration_seconds");

  private static final List<Signal> SIGNALS =
      List.of(
          SYNC,
          meanMs("backend commit", "etcd_disk_backend_commit_duration_seconds"),
          meanMs("apply time", "etcd_server_apply_duration_seconds"),
          cost("CPU time per request", "us", MemberCost.CPU, Units.NS_PER_US),
          cost("heap", "MiB", MemberCost.HEAP, Units.BYTES_PER_MIB),
          cost("WAL size per write", "B", MemberCost.WAL_BYTES, 1),
          cost("peer traffic per write", "B", MemberCost.PEER_BYTES, 1),
          new Signal("GC cycles per 10,000 requests", "", Explainer::gcCycles));

  /** Explains the tests that have a regression, the one furthest beyond its tolerance first. */
  static List<GateExplanation> explain(List<Explainer> tests, List<GatedFigure> figures) {
    Map<GatedRow, List<Candidate>> worse = new LinkedHashMap<>();
    figures.stream()
        .filter(figure -> figure.verdict() == GateVerdict.REGRESSION)
        .map(GatedFigure::candidate)
        .sorted(Comparator.comparingDouble(one -> (1 + one.tolerance()) / one.degradation()))
        .forEach(one -> worse.computeIfAbsent(one.row(), row -> new ArrayList<>()).add(one));
    return worse.keySet().stream()
        .flatMap(row -> tests.stream().filter(test -> test.row().equals(row)).limit(1))
        .map(test -> test.explain(worse.getOrDefault(test.row(), List.of())))
        .toList();
  }

  private GateExplanation explain(List<Candidate> worse) {
    List<Change> changes = new ArrayList<>();
    SIGNALS.forEach(signal -> change(signal).ifPresent(changes::add));
    changes.sort(Comparator.comparingDouble(change -> -Math.abs(Math.log(ratio(change)))));
    Optional<Change> machine =
        machine("CPU use of other processes", Indicator.OTHERS_BUSY_PCT)
            .or(() -> machine("CPU steal time", Indicator.MACHINE_STOLEN_PCT))
            .filter(
                any -> worse.stream().anyMatch(one -> dependsOnMachine(one.difference().metric())));
    if (machine.isPresent()) {
      changes.add(0, machine.get());
      return new GateExplanation(row, Cause.MACHINE, changes);
    }
    OptionalDouble slowdown =
        worse.stream()
            .filter(one -> one.difference().metric().cost().isEmpty())
            .mapToDouble(Candidate::degradation)
            .min();
    for (Change change : changes) {
      boolean sync = change.name().equals(SYNC.name()) && slowdown.isPresent();
      if (sync && ratio(change) >= Math.max(MIN_SYNC_RATIO, slowdown.getAsDouble())) {
        changes.remove(change);
        changes.add(0, change);
        return new GateExplanation(row, Cause.DISK, changes);
      }
    }
    return new GateExplanation(row, Cause.OTHER, changes);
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
                .map(estimate -> estimate.pBeyond(1) <= ALPHA)
                .orElse(size >= MIN_RATIO_WITHOUT_TEST);
    return changed ? Optional.of(change) : Optional.empty();
  }

  private static double[] values(List<ScenarioResult> rows, Signal signal) {
    return rows.stream()
        .flatMap(row -> row.measuredRuns().stream())
        .mapToDouble(signal.value())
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

  private static Signal cost(String name, String unit, MemberCost cost, double divisor) {
    return new Signal(name, unit, run -> cost.of(run) / divisor);
  }

  /** The mean of a histogram over all members and labels. */
  private static Signal meanMs(String name, String metric) {
    return new Signal(
        name,
        "ms",
        run -> {
          List<Histogram> series = readings(run, metric, Histogram.class);
          double seconds = series.stream().mapToDouble(Histogram::sum).sum();
          return Units.MS_PER_S * seconds / series.stream().mapToLong(Histogram::count).sum();
        });
  }

  private static double gcCycles(RunResult run) {
    List<Counter> cycles = readings(run, "go_gc_duration_seconds_count", Counter.class);
    return 10_000
        * cycles.stream().mapToDouble(Counter::increase).sum()
        / Measured.of(run).requests();
  }

  private static <T> List<T> readings(RunResult run, String metric, Class<T> type) {
    return run.observations().stream()
        .flatMap(observed -> observed.members().stream())
        .flatMap(member -> member.metrics().entrySet().stream())
        .filter(entry -> entry.getKey().equals(metric) || entry.getKey().startsWith(metric + "{"))
        .map(Map.Entry::getValue)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }
}
