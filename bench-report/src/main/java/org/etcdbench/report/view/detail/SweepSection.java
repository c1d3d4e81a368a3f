package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
import org.etcdbench.report.util.Subsets;

/** Draws ratios over two keys that a result sweeps. */
record SweepSection(Sweep sweep) {
  /** More columns or rows cannot be read, and a sparse sweep would have mostly empty cells. */
  private static final int MAX_STEPS = 50;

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
        "How performance changes with "
            + name(sweep.across())
            + " and "
            + name(sweep.down())
            + "."
            + selection();
    return new Section("sweep", "Parameter sweep", intro, List.of(new Block.Plots(figures)));
  }

  private String selection() {
    boolean partial =
        sweep.maps().stream()
            .anyMatch(
                area ->
                    Math.max(area.values(sweep.across()).size(), area.values(sweep.down()).size())
                        > MAX_STEPS);
    return partial ? " An axis shows at most " + MAX_STEPS + " evenly chosen values." : "";
  }

  private static String name(ScenarioKey key) {
    return key.label().replace('_', ' ');
  }

  private Figure plot(
      String what, Sweep.Area area, Function<Pair, Change> of, boolean higherIsBetter, int number) {
    Map<List<Optional<String>>, Sweep.Spot> spots = new HashMap<>();
    for (Sweep.Spot spot : area.spots()) {
      spots.putIfAbsent(List.of(spot.key(sweep.across()), spot.key(sweep.down())), spot);
    }
    List<String> columns = Subsets.spread(area.values(sweep.across()), MAX_STEPS);
    List<HeatMap.Row> rows = new ArrayList<>();
    for (String row : Subsets.spread(area.values(sweep.down()), MAX_STEPS)) {
      List<Cell> cells = new ArrayList<>();
      for (String column : columns) {
        Sweep.Spot spot = spots.get(List.of(Optional.of(column), Optional.of(row)));
        cells.add(spot == null ? Cell.EMPTY : cell(spot, of));
      }
      rows.add(new HeatMap.Row(row, cells));
    }
    String title = area.title(what);
    HeatMap chart =
        new HeatMap(title, name(sweep.across()), name(sweep.down()), higherIsBetter, columns, rows);
    return Figure.of(chart, "heat-" + number);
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
}
