package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.BarChart;
import org.etcdbench.report.chart.Interval;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.TextBars;
import org.etcdbench.report.scaleout.Forecast.Range;

/**
 * Draws the measured and predicted figures of a test: as a chart on a page, and otherwise as text.
 */
final class ForecastCharts {

  private ForecastCharts() {}

  /**
   * Draws the writes that the answer is about: those over all members, if they are predicted. The
   * {@code id} must be unique on the page.
   */
  static Block of(Forecast.Test test, String id) {
    return test.sizes().stream()
        .flatMap(size -> size.clients().stream())
        .findFirst()
        .map(first -> overAllMembers(test, first, id))
        .orElseGet(() -> toLeader(test, id));
  }

  private static Block overAllMembers(Forecast.Test test, Forecast.Clients first, String id) {
    List<BarChart.Group> groups = new ArrayList<>();
    groups.add(
        new BarChart.Group(
            Units.count(test.row().voters(), "member") + ", now",
            List.of(new BarChart.Bar("mean", first.writes().currentMs(), null))));
    for (Forecast.Size size : test.sizes()) {
      List<BarChart.Bar> bars =
          bar("mean", size.clients().map(all -> all.writes().predictedMs())).toList();
      if (!bars.isEmpty()) {
        groups.add(new BarChart.Group(label(size), bars));
      }
    }
    String load = " (" + ForecastHeadline.load(first) + ")";
    return graphic(
        new BarChart("Latency of writes over all members" + load, Unit.MS, groups),
        TextBars.of(
            "Mean latency of writes over all members in ms" + load, text(groups, Units::ms)),
        id);
  }

  private static Block toLeader(Forecast.Test test, String id) {
    boolean concurrent = ForecastHeadline.concurrent(test.row());
    List<BarChart.Group> groups = new ArrayList<>(List.of(measured(test, concurrent)));
    test.sizes().stream()
        .filter(size -> size.latencyMs().isPresent())
        .forEach(size -> groups.add(predicted(size, concurrent)));
    if (groups.size() == 1) {
      return new Block.Prose("");
    }
    String load = " (" + test.load() + ")";
    BarChart chart =
        concurrent
            ? new BarChart("Throughput of writes to the leader" + load, Unit.PER_SEC, groups)
            : new BarChart("Latency of writes to the leader" + load, Unit.MS, groups);
    Block text =
        concurrent
            ? TextBars.of("Writes to the leader per second" + load, text(groups, Units::number))
            : TextBars.of(
                "Mean latency of writes to the leader in ms" + load, text(groups, Units::ms));
    return graphic(chart, text, id);
  }

  private static Block graphic(BarChart chart, Block text, String id) {
    return new Block.Graphic(
        () -> List.of(new Block.Plots(List.of(Figure.of(chart, id)))), List.of(text));
  }

  private static BarChart.Group measured(Forecast.Test test, boolean concurrent) {
    List<BarChart.Bar> bars = new ArrayList<>();
    if (concurrent) {
      bars.add(new BarChart.Bar("writes", test.measuredPerSec(), null));
    } else {
      bars.add(new BarChart.Bar("mean", test.row().ok().meanNs() / Units.NS_PER_MS, null));
      Forecast.p99Ms(test.row()).ifPresent(ms -> bars.add(new BarChart.Bar("p99", ms, null)));
    }
    return new BarChart.Group(label(test), bars);
  }

  private static BarChart.Group predicted(Forecast.Size size, boolean concurrent) {
    Stream<BarChart.Bar> bars =
        concurrent
            ? bar("writes", size.perSec())
            : Stream.concat(bar("mean", size.latencyMs()), bar("p99", size.p99Ms()));
    return new BarChart.Group(label(size), bars.toList());
  }

  private static String label(Forecast.Test test) {
    return Units.count(test.row().voters(), "member") + ", measured";
  }

  private static String label(Forecast.Size size) {
    return Units.count(size.members(), "member")
        + ", predicted"
        + (size.newMembers().isEmpty() ? "" : " if " + size.newMembers());
  }

  private static Stream<BarChart.Bar> bar(String name, Optional<Range> figure) {
    return figure.stream()
        .map(
            range ->
                new BarChart.Bar(name, range.value(), new Interval(range.low(), range.high())));
  }

  /** The first bar of each group. */
  private static List<TextBars.Bar> text(
      List<BarChart.Group> groups, DoubleFunction<String> digits) {
    return groups.stream()
        .flatMap(
            group ->
                group.bars().stream()
                    .limit(1)
                    .map(
                        bar ->
                            new TextBars.Bar(
                                group.label(), bar.value(), digits.apply(bar.value()))))
        .toList();
  }
}
