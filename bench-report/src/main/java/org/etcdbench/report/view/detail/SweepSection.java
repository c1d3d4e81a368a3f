package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.chart.HeatMap;
import org.etcdbench.report.chart.HeatMap.Cell;
import org.etcdbench.report.chart.HeatMap.Standing;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.summary.Change;

/** Draws ratios over two keys that a result sweeps. */
record SweepSection(Sweep sweep) {
  static Optional<Section> of(ReportContext context) {
    return Sweep.of(context).map(sweep -> new SweepSection(sweep).section());
  }

  private Section section() {
    List<Figure> figures = new ArrayList<>();
    for (Sweep.Area area : sweep.maps()) {
      if (!area.open()) {
        figures.add(plot("Throughput", area, Pair::throughput, true, figures.size()));
      }
      boolean throttled = area.spots().stream().anyMatch(spot -> spot.row().result().throttled());
      String latency = throttled ? "p99 latency (throttled)" : "p99 latency";
      figures.add(plot(latency, area, Pair::tail, false, figures.size()));
    }
    String intro =
        "How performance changes with " + name(sweep.across()) + " and " + name(sweep.down()) + ".";
    return new Section("sweep", "Parameter sweep", intro, List.of(new Block.Plots(figures)));
  }

  private static String name(ScenarioKey key) {
    return key.label().replace('_', ' ');
  }

  private Figure plot(
      String what, Sweep.Area area, Function<Pair, Change> of, boolean higherIsBetter, int number) {
    List<String> columns = area.values(sweep.across());
    List<HeatMap.Row> rows = new ArrayList<>();
    for (String row : area.values(sweep.down())) {
      List<Cell> cells = columns.stream().map(column -> cell(area, column, row, of)).toList();
      rows.add(new HeatMap.Row(row, cells));
    }
    String title = area.title(what);
    HeatMap chart =
        new HeatMap(title, name(sweep.across()), name(sweep.down()), higherIsBetter, columns, rows);
    return Figure.of(chart, "heat-" + number);
  }

  private Cell cell(Sweep.Area area, String column, String row, Function<Pair, Change> of) {
    return area.spots().stream()
        .filter(spot -> is(spot, sweep.across(), column) && is(spot, sweep.down(), row))
        .findFirst()
        .map(spot -> cell(spot, of))
        .orElse(Cell.EMPTY);
  }

  private static Cell cell(Sweep.Spot spot, Function<Pair, Change> of) {
    Pair pair = spot.pair();
    if (pair == null) {
      boolean usable = spot.row().result().verdict().valid();
      return usable ? Cell.BASE : new Cell(1, Standing.INVALID);
    }
    Change change = of.apply(pair);
    return new Cell(change.ratio(), pair.valid() ? standing(change) : Standing.INVALID);
  }

  private static Standing standing(Change change) {
    return switch (change.kind()) {
      case BETTER, WORSE -> Standing.TOLD;
      case SAME -> Standing.SAME;
      case UNCLEAR -> Standing.UNSURE;
      case PRELIMINARY, UNKNOWN -> Standing.TOO_FEW_RUNS;
    };
  }

  private static boolean is(Sweep.Spot spot, ScenarioKey key, String value) {
    return spot.key(key).filter(value::equals).isPresent();
  }
}
