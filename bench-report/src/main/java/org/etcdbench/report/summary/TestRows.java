package org.etcdbench.report.summary;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.ScheduleResult;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.util.Results;
import org.etcdbench.report.util.StatedKeys;

/** Computes the figures of a comparison's tests, once for each. */
final class TestRows {
  /** The share of requests that a brief stall may delay beyond the window of a valid test. */
  private static final double STALL_SHARE = 0.1;

  private final Differences differences;
  private final RowWords words;
  private final MachineEffects effects;
  private final Metric latency;

  /** Keyed by identity, because equals() on groups would compare all their runs. */
  private final IdentityHashMap<Comparison.Group, TestRow> byGroup = new IdentityHashMap<>();

  TestRows(Differences differences, RowWords words, MachineEffects effects, Metric latency) {
    this.differences = differences;
    this.words = words;
    this.effects = effects;
    this.latency = latency;
  }

  TestRow of(Comparison.Group group) {
    return byGroup.computeIfAbsent(group, this::test);
  }

  TestRow of(KeyFigure figure) {
    return of(figure.source().group());
  }

  private TestRow test(Comparison.Group group) {
    ScenarioResult first = group.rows().get(0).result();
    return new TestRow(
        RowWords.capitalized(words.subject(first)),
        RowWords.capitalized(words.request(first)),
        StatedKeys.of(first, ScenarioKey.TARGET).orElse(""),
        words.loadAlone(first),
        words.details(first),
        KeyFigures.timed(first.scenario()),
        words.isPart(first),
        RowWords.times(first.scenario()),
        group.rows().stream().map(row -> figures(row, group)).toList(),
        effects.marks(group),
        effects.quota(group));
  }

  private Figures figures(Comparison.Row row, Comparison.Group group) {
    ScenarioResult result = row.result();
    ScenarioResult base = group.rows().get(0).result();
    boolean valid = result.verdict().valid() && base.verdict().valid();
    boolean latencies = Results.hasUsableLatency(result) && Results.hasUsableLatency(base);
    Measured measured = Measured.of(result);
    List<Finding.Code> codes = invalidatedBy(result);
    return new Figures(
        row.value(),
        result.runCount(),
        Metrics.QPS.of(measured),
        Metrics.QPS.errorPct95(result),
        KeyFigures.offeredPerSec(result, measured),
        ms(Metrics.LATENCY_P50, measured),
        ms(Metrics.LATENCY_MAX, measured),
        ms(latency, measured),
        valid ? change(row, Metrics.QPS) : Change.NONE,
        latencies ? change(row, latency) : Change.NONE,
        codes.isEmpty() && !result.measuredAnything() ? "no data" : ProblemWords.of(codes),
        effects.bottlenecks(row),
        phases(result),
        ms(Metrics.LATENCY_MEAN, measured),
        servedPerSec(result, measured),
        codes,
        MachineEffects.throttled(row));
  }

  /**
   * Older results omit all late successes from the throughput, although a valid test served them.
   */
  private static double servedPerSec(ScenarioResult row, Measured measured) {
    return measured
        .schedule()
        .filter(schedule -> schedule.okBehind() == null)
        .filter(
            schedule -> row.verdict().valid() && schedule.okLate() < STALL_SHARE * schedule.due())
        .map(schedule -> measured.offeredPerSec() * measured.okCount() / schedule.due())
        .orElseGet(measured::servedPerSec);
  }

  private static double ms(Metric metric, Measured measured) {
    return metric.ifSupported(measured) / Units.NS_PER_MS;
  }

  private Change change(Comparison.Row row, Metric metric) {
    return differences.of(row, metric).map(Change::of).orElse(Change.NONE);
  }

  private static List<Finding.Code> invalidatedBy(ScenarioResult row) {
    return row.verdict().findings().stream()
        .filter(Finding::invalidates)
        .map(Finding::code)
        .distinct()
        .toList();
  }

  /** The phases of a row, by the labels that their figures have. */
  static Map<String, Phase> phasesByLabel(ScenarioResult row) {
    Map<String, Phase> phases = new LinkedHashMap<>();
    Streams.forEachPair(
        PhaseLine.of(row).stream().map(PhaseLine::label),
        row.scenario().phases().stream(),
        phases::put);
    return phases;
  }

  private List<Figures> phases(ScenarioResult row) {
    List<Figures> phases = new ArrayList<>();
    for (PhaseLine phase : row.measuredAnything() ? PhaseLine.of(row) : List.<PhaseLine>of()) {
      Measured measured = phase.measured();
      // an overloaded generator says nothing about a phase, and the row reports it
      boolean overloaded =
          measured.schedule().map(ScheduleResult::fellBehind).orElse(false)
              && invalidatedBy(row).contains(Finding.Code.OVERLOADED);
      List<Finding.Code> codes = overloaded ? List.of(Finding.Code.OVERLOADED) : List.of();
      phases.add(
          new Figures(
              phase.label(),
              row.runCount(),
              Metrics.QPS.of(measured),
              Double.NaN,
              Metrics.OFFERED.of(measured),
              ms(Metrics.LATENCY_P50, measured),
              ms(Metrics.LATENCY_MAX, measured),
              ms(latency, measured),
              Change.NONE,
              Change.NONE,
              ProblemWords.of(codes),
              List.of(),
              List.of(),
              ms(Metrics.LATENCY_MEAN, measured),
              servedPerSec(row, measured),
              codes,
              row.throttled()));
    }
    return phases;
  }
}
