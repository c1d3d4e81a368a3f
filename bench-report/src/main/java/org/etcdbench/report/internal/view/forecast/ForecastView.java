package org.etcdbench.report.internal.view.forecast;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Table.Head;
import org.etcdbench.report.internal.doc.Tone;
import org.etcdbench.report.scaleout.Forecast;

/** The measured and predicted write figures for each cluster size. */
public final class ForecastView {
  private static final List<Head> HEADS =
      List.of(
          Head.text("load"),
          Head.figures("members"),
          Head.text("source"),
          Head.figures("mean ms"),
          Head.figures("interval"),
          Head.figures("writes/s"),
          Head.figures("interval"));

  private final Forecast forecast;

  private ForecastView(Forecast forecast) {
    this.forecast = forecast;
  }

  public static Document of(Forecast forecast) {
    ForecastView view = new ForecastView(forecast);
    String status = forecast.predictsAnything() ? "PREDICTED" : "WITHHELD";
    List<Block> blocks = new ArrayList<>();
    blocks.add(Block.Answer.of(Tone.NEUTRAL, status, view.answer(), ""));
    blocks.add(Table.plain("", "", HEADS, view.rows()));
    view.remarks().forEach(remark -> blocks.add(new Block.Prose(remark)));
    return Document.of(view.title(), blocks);
  }

  private String title() {
    return "etcd "
        + forecast.etcdVersion()
        + ": prediction for "
        + SlowMembers.list(
            forecast.tests().get(0).sizes().stream()
                .map(size -> Integer.toString(size.members()))
                .toList())
        + " members, from "
        + forecast.members()
        + " measured";
  }

  /** One line for each test that has a prediction. */
  private List<String> answer() {
    List<String> lines = new ArrayList<>();
    for (Forecast.Test test : forecast.tests()) {
      boolean concurrent = test.row().clients().orElse(1) > 1;
      List<String> changes = new ArrayList<>();
      for (Forecast.Size size : test.sizes()) {
        size.latencyMs()
            .map(Forecast.Range::value)
            .map(ms -> concurrent ? test.measuredMs() / ms : ms / test.measuredMs())
            .ifPresent(ratio -> changes.add(Units.change(ratio) + " with " + size.members()));
      }
      if (!changes.isEmpty()) {
        String figure = concurrent ? "Write throughput" : "Write latency";
        lines.add(figure + " (" + test.load() + "): " + String.join(", ", changes) + ".");
      }
    }
    return lines.isEmpty() ? List.of("This result does not support a prediction.") : lines;
  }

  private List<Table.Line> rows() {
    List<Table.Line> rows = new ArrayList<>();
    for (Forecast.Test test : forecast.tests()) {
      rows.add(
          Table.Line.of(
              test.load(),
              Integer.toString(forecast.members()),
              "measured",
              Units.ms(test.measuredMs()),
              "",
              Units.number(test.measuredPerSec()),
              ""));
      for (Forecast.Size size : test.sizes()) {
        rows.add(
            Table.Line.of(
                "",
                Integer.toString(size.members()),
                size.latencyMs().isPresent() ? "predicted" : "withheld",
                value(size.latencyMs(), Units::ms),
                interval(size.latencyMs(), Units::ms),
                value(size.perSec(), Units::number),
                interval(size.perSec(), Units::number)));
      }
    }
    return rows;
  }

  private static String value(Optional<Forecast.Range> range, DoubleFunction<String> digits) {
    return range.map(known -> digits.apply(known.value())).orElse("-");
  }

  private static String interval(Optional<Forecast.Range> range, DoubleFunction<String> digits) {
    return range
        .map(known -> digits.apply(known.low()) + " to " + digits.apply(known.high()))
        .orElse("");
  }

  private List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    for (Forecast.Test test : forecast.tests()) {
      String load = " (" + test.load() + "): ";
      for (Forecast.Size size : test.sizes()) {
        String missing = size.latencyMs().isPresent() ? "Throughput is not" : "Not";
        size.withheld().ifPresent(reason -> remarks.add(missing + " predicted" + load + reason));
        size.limit()
            .filter(limit -> !limit.equals(Forecast.NO_LIMIT))
            .ifPresent(limit -> remarks.add("Predicted bottleneck" + load + limit + "."));
      }
    }
    remarks.addAll(forecast.remarks());
    if (forecast.predictsAnything()) {
      remarks.add(
          "All figures are for writes to the leader. The intervals combine the model's error with the variation between runs.");
    }
    return remarks.stream().distinct().toList();
  }
}
