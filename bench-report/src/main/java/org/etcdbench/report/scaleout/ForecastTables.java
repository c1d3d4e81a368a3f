package org.etcdbench.report.scaleout;

import static org.etcdbench.report.scaleout.ForecastHeadline.concurrent;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleFunction;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.scaleout.Forecast.Range;

/**
 * Tables of measured and predicted figures. Light loads show the p99, and others the throughput.
 */
final class ForecastTables {
  private ForecastTables() {}

  /** A table whose lines come from {@link #measured} and {@link #predicted}. */
  static Table table(String caption, ScenarioResult row, List<Table.Line> lines) {
    return Table.plain(
        caption,
        "",
        List.of(
            Head.figures("members"),
            Head.text("source"),
            Head.figures("mean ms"),
            Head.figures("interval"),
            Head.figures(concurrent(row) ? "writes/s" : "p99 ms"),
            Head.figures("interval")),
        lines);
  }

  static Table.Line measured(ScenarioResult row) {
    return Table.Line.of(
        Integer.toString(row.voters()),
        "measured",
        row.verdict().withholds(Slo.Figure.MEAN)
            ? "-"
            : Units.ms(row.ok().meanNs() / Units.NS_PER_MS),
        "",
        concurrent(row) ? Units.number(row.okPerSec()) : p99(row),
        "");
  }

  /** A p99 that is withheld is shown as a range, without and with the requests' start delays. */
  static String p99(ScenarioResult row) {
    OptionalDouble p99Ms = Forecast.p99Ms(row);
    if (p99Ms.isPresent()) {
      return Units.ms(p99Ms.getAsDouble());
    }
    return row.ok().count() >= Metrics.LATENCY_P99.leastOk()
            && row.verdict().withholds(Slo.Figure.P99)
        ? Units.ms(row.okService().percentileNs(99) / Units.NS_PER_MS)
            + " to "
            + Units.ms(row.ok().percentileNs(99) / Units.NS_PER_MS)
        : "-";
  }

  static Table.Line predicted(ScenarioResult row, Forecast.Size size) {
    Optional<Range> second = concurrent(row) ? size.perSec() : size.p99Ms();
    DoubleFunction<String> digits = concurrent(row) ? Units::number : Units::ms;
    return Table.Line.of(
        Integer.toString(size.members()),
        (size.latencyMs().isPresent() ? "predicted" : "withheld")
            + (size.newMembers().isEmpty() ? "" : ", if " + size.newMembers()),
        value(size.latencyMs(), Units::ms),
        interval(size.latencyMs(), Units::ms),
        value(second, digits),
        interval(second, digits));
  }

  /** Such as {@code 7, predicted if slow}. */
  static String predictedLabel(Forecast.Size size) {
    return size.members()
        + ", predicted"
        + (size.newMembers().isEmpty() ? "" : " if " + size.newMembers());
  }

  private static String value(Optional<Range> range, DoubleFunction<String> digits) {
    return range.map(known -> digits.apply(known.value())).orElse("-");
  }

  private static String interval(Optional<Range> range, DoubleFunction<String> digits) {
    return range
        .map(known -> digits.apply(known.low()) + " to " + digits.apply(known.high()))
        .orElse("");
  }
}
