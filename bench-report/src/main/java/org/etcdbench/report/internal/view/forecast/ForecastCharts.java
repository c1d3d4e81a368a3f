package org.etcdbench.report.internal.view.forecast;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.chart.BarChart;
import org.etcdbench.report.chart.Interval;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Figure;
import org.etcdbench.report.internal.scaleout.ForecastHeadline;
import org.etcdbench.report.scaleout.Forecast;
import org.etcdbench.report.scaleout.Forecast.Range;

/**
 * Draws the measured and predicted figures of a test: as a chart on a page, and otherwise as text.
 */
final class ForecastCharts {
  private static final int LONGEST_BAR_CHARS = 36;

  private ForecastCharts() {}

  /** The {@code id} must be unique on the page. */
  static Block of(Forecast.Test test, String id) {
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
            ? new BarChart(
                "Write throughput" + load, Unit.PER_SEC, groups, BarChart.Scaling.TOGETHER)
            : new BarChart("Write latency" + load, Unit.MS, groups, BarChart.Scaling.TOGETHER);
    Block text =
        concurrent
            ? new Block.Verbatim("Writes per second" + load, text(groups, Units::number))
            : new Block.Verbatim("Mean write latency in ms" + load, text(groups, Units::ms));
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
    return new BarChart.Group(Units.count(test.row().voters(), "member") + ", measured", bars);
  }

  private static BarChart.Group predicted(Forecast.Size size, boolean concurrent) {
    Stream<BarChart.Bar> bars =
        concurrent
            ? bar("writes", size.perSec())
            : Stream.concat(bar("mean", size.latencyMs()), bar("p99", size.p99Ms()));
    return new BarChart.Group(
        Units.count(size.members(), "member")
            + ", predicted"
            + (size.newMembers().isEmpty() ? "" : " if " + size.newMembers()),
        bars.toList());
  }

  private static Stream<BarChart.Bar> bar(String name, Optional<Range> figure) {
    return figure.stream()
        .map(
            range ->
                new BarChart.Bar(name, range.value(), new Interval(range.low(), range.high())));
  }

  /** The first bar of each group. */
  private static String text(List<BarChart.Group> groups, DoubleFunction<String> digits) {
    Map<String, Double> values = new LinkedHashMap<>();
    groups.forEach(
        group ->
            group.bars().stream().limit(1).forEach(bar -> values.put(group.label(), bar.value())));
    int labelChars = values.keySet().stream().mapToInt(String::length).max().orElseThrow();
    double greatest = Collections.max(values.values());
    StringBuilder text = new StringBuilder();
    values.forEach(
        (label, value) ->
            text.append(label)
                .append(" ".repeat(labelChars - label.length() + 2))
                .append(
                    "#".repeat((int) Math.max(1, Math.round(LONGEST_BAR_CHARS * value / greatest))))
                .append(' ')
                .append(digits.apply(value))
                .append('\n'));
    return text.toString();
  }
}
