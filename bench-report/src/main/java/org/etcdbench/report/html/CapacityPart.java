package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.chart.RateChart;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Figure;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.summary.CapacityAnswer;
import org.etcdbench.report.table.CapacityCells;

/** Draws each search for a capacity: how the response time grew with the rate. */
final class CapacityPart {
  private CapacityPart() {}

  static Section of(BenchResult result) {
    List<Figure> drawings = new ArrayList<>();
    List<Table.Body> bodies = new ArrayList<>();
    for (CapacityAnswer answer : CapacityAnswer.of(result)) {
      for (int i = 0; i < answer.searches().size(); i++) {
        CapacityResult search = answer.searches().get(i);
        String name =
            Units.count(answer.members(), "member")
                + ", "
                + answer.test()
                + (answer.searches().size() > 1 ? ", search " + (i + 1) : "");
        if (!search.trials().isEmpty()) {
          drawings.add(new Figure(chart(name, search), "capacity-" + drawings.size()));
          bodies.add(
              new Table.Body(name, search.trials().stream().map(CapacityPart::line).toList()));
        }
      }
    }
    List<Table.Head> heads = new ArrayList<>();
    for (int i = 0; i < CapacityCells.HEADERS.size(); i++) {
      String header = CapacityCells.HEADERS.get(i);
      boolean text = i == 0 || i >= CapacityCells.FIRST_TEXT;
      heads.add(text ? Table.Head.text(header) : Table.Head.figures(header));
    }
    List<Block> blocks = new ArrayList<>();
    if (!drawings.isEmpty()) {
      blocks.add(new Block.Plots(drawings));
      blocks.add(new Table("Trials in the order they ran", "", heads, bodies));
    }
    return new Section(
        "capacity",
        "Response time by rate",
        "Each point is a trial at one request rate. Trials in which the cluster could not keep up are drawn at the top.",
        true,
        blocks);
  }

  private static Table.Line line(CapacityTrial trial) {
    List<String> cells = CapacityCells.cells(trial);
    return Table.Line.of(cells.get(0), cells.stream().skip(1).toArray(String[]::new));
  }

  /** The 99th percentile, unless the target is one of the median alone. */
  private static RateChart chart(String name, CapacityResult search) {
    boolean median = search.targets().stream().allMatch(slo -> slo.figure() == Slo.Figure.P50);
    Slo.Figure figure = median ? Slo.Figure.P50 : Slo.Figure.P99;
    return new RateChart(
        name,
        figure.label(),
        search.trials().stream()
            .filter(trial -> trial.exclusion().isEmpty())
            .map(trial -> trial(trial, median))
            .toList(),
        search.targets().stream()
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
