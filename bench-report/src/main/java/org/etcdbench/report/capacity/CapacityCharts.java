package org.etcdbench.report.capacity;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.chart.RateChart;
import org.etcdbench.report.chart.ValueBar;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.BarTable;
import org.etcdbench.report.doc.BarTable.Entry;
import org.etcdbench.report.doc.BarTable.Line;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.util.Groups;

/** The charts of a capacity result. */
final class CapacityCharts {
  /** The share of a cell that the longest bar fills. The rest holds its figure. */
  private static final double LONGEST_BAR = 0.8;

  private CapacityCharts() {}

  static BarTable bars(List<CapacityAnswer> answers) {
    double greatest =
        answers.stream()
            .flatMap(answer -> answer.capacityPerSec().stream())
            .mapToDouble(perSec -> perSec)
            .max()
            .orElse(1);
    List<Integer> sizes = answers.stream().map(CapacityAnswer::members).distinct().toList();
    Map<String, List<CapacityAnswer>> byTest = Groups.by(answers, CapacityAnswer::test);
    List<Entry> tests = new ArrayList<>();
    byTest.forEach(
        (test, ofTest) ->
            tests.add(
                new Entry(
                    RowWords.capitalized(test),
                    ofTest.stream()
                        .map(answer -> line(answer, sizes.indexOf(answer.members()), greatest))
                        .toList())));
    return new BarTable("", "members", "capacity (requests/s)", "90% interval", false, tests);
  }

  private static Line line(CapacityAnswer answer, int series, double greatest) {
    return new Line(
        Integer.toString(answer.members()),
        answer
            .capacityPerSec()
            .map(perSec -> ValueBar.svg(series, LONGEST_BAR * perSec / greatest))
            .orElse(""),
        answer.capacityPerSec().isPresent() ? CapacityCells.capacity(answer) : "",
        "no rate passed",
        Table.Cell.EMPTY,
        CapacityCells.interval(answer));
  }

  /** A chart for each operation whose figures some trial shows. */
  static List<RateChart> latencyByRate(String name, CapacityResult search) {
    return Groups.by(search.trials(), CapacityTrial::only).entrySet().stream()
        .map(group -> latencyByRate(name, search, group.getKey(), group.getValue()))
        .toList();
  }

  /** Plots p99, or the median if all targets are for the median. */
  private static RateChart latencyByRate(
      String name, CapacityResult search, Optional<Operation> only, List<CapacityTrial> trials) {
    List<Slo> targets =
        search.targets().stream().filter(slo -> only.isEmpty() || slo.only().equals(only)).toList();
    boolean median = targets.stream().allMatch(slo -> slo.figure() == Slo.Figure.P50);
    Slo.Figure figure = median ? Slo.Figure.P50 : Slo.Figure.P99;
    return new RateChart(
        name,
        only.map(operation -> operation.label() + " ").orElse("") + figure.label(),
        trials.stream()
            .filter(trial -> trial.exclusion().isEmpty())
            .map(trial -> trial(trial, median))
            .toList(),
        targets.stream()
            .filter(slo -> slo.figure() == figure)
            .map(slo -> new RateChart.Target(slo.text(), slo.limit()))
            .toList(),
        search
            .estimated()
            .map(it -> new RateChart.Range(it.lowPerSec(), it.highPerSec()))
            .orElse(null),
        marks(search));
  }

  private static RateChart.Trial trial(CapacityTrial trial, boolean median) {
    double ms = (median ? trial.p50() : trial.p99()).orElse(Double.NaN);
    RateChart.Outcome outcome =
        switch (trial.verdict()) {
          case HOLDS -> RateChart.Outcome.HOLDS;
          case FAILS -> RateChart.Outcome.FAILS;
          case UNDECIDED -> RateChart.Outcome.UNDECIDED;
        };
    return new RateChart.Trial(trial.perSec(), trial.overloaded() ? Double.NaN : ms, outcome);
  }

  private static List<RateChart.Mark> marks(CapacityResult search) {
    return Stream.concat(
            search.planningPerSec().map(perSec -> new RateChart.Mark("plan for", perSec)).stream(),
            search.estimated().map(it -> new RateChart.Mark("estimate", it.perSec())).stream())
        .toList();
  }
}
