package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.BarChart;
import org.etcdbench.report.chart.Interval;
import org.etcdbench.report.chart.Unit;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Figure;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.scaleout.Advice.Option;
import org.etcdbench.report.scaleout.Forecast.Range;

/** The options for a cluster with slow members: a recommendation, a table and its chart. */
record OptionsView(Forecast forecast, Advice advice) {
  Document document() {
    OptionsAnswer answer = new OptionsAnswer(forecast, advice);
    List<Block> blocks = new ArrayList<>();
    blocks.add(ForecastView.opening(forecast, answer.sentences()));
    blocks.add(table());
    blocks.add(new Block.Graphic(() -> List.of(chart()), List.of()));
    IntStream.range(0, advice.now().targets().size()).mapToObj(this::target).forEach(blocks::add);
    blocks.add(new Block.Prose(advice.diagnosis()));
    answer.remarks().forEach(remark -> blocks.add(new Block.Prose(remark)));
    return Document.of(
        "etcd " + forecast.etcdVersion() + ": options for " + forecast.members() + " members",
        blocks);
  }

  private String writes() {
    Forecast.Test test = forecast.tests().get(0);
    return test.sizes().stream()
        .flatMap(size -> size.clients().stream())
        .findFirst()
        .map(clients -> "writes over all members (" + ForecastHeadline.load(clients) + ")")
        .orElse("writes to the leader (" + test.load() + ")");
  }

  private Table table() {
    return Table.plain(
        "",
        "Mean of " + writes() + ". Predictions have their intervals.",
        List.of(
            Head.text("Option"),
            Head.figures("Members"),
            Head.figures("Writes, mean ms"),
            Head.figures("Failures tolerated")),
        advice.options().stream().map(OptionsView::line).toList());
  }

  private static Table.Line line(Option option) {
    Tone tone = option.recommended() ? Tone.GOOD : Tone.NEUTRAL;
    return new Table.Line(
        false,
        Stream.of(
                option.action() + (option.recommended() ? " (recommended)" : ""),
                Integer.toString(option.members()),
                option.meanMs().map(OptionsView::text).orElse("withheld"),
                Integer.toString(option.failuresTolerated()))
            .map(text -> new Table.Cell(text, "", tone))
            .toList());
  }

  private static String text(Range ms) {
    return ms.isExact() ? Units.ms(ms.value()) : ClientTable.text(Optional.of(ms));
  }

  private Block chart() {
    List<BarChart.Group> groups =
        advice.options().stream()
            .flatMap(
                option ->
                    option
                        .meanMs()
                        .map(ms -> new BarChart.Group(option.action(), List.of(bar(option, ms))))
                        .stream())
            .toList();
    BarChart chart = new BarChart("Mean latency of " + writes(), Unit.MS, groups);
    return new Block.Plots(List.of(Figure.of(chart, "options")));
  }

  private static BarChart.Bar bar(Option option, Range ms) {
    if (ms.isExact()) {
      return new BarChart.Bar("measured", ms.value(), null);
    }
    return new BarChart.Bar(
        option.recommended() ? "recommended" : "predicted",
        ms.value(),
        new Interval(ms.low(), ms.high()));
  }

  /** The status is that of the present cluster, as the exit code is. */
  private Block target(int index) {
    TargetCheck now = advice.now().targets().get(index);
    List<String> lines = new ArrayList<>(List.of(now.slo().text() + ", now: " + words(now) + "."));
    advice.options().stream()
        .skip(1)
        .forEach(one -> lines.add(one.action() + ": " + words(one.targets().get(index)) + "."));
    return ForecastView.verdict(now.verdict(), lines);
  }

  /** The table has the means, but not the other figures. */
  private static String words(TargetCheck check) {
    return ForecastView.words(check)
        + check
            .figure()
            .filter(any -> check.slo().figure() != Slo.Figure.MEAN)
            .map(range -> " (" + bounds(range, check.slo().figure() == Slo.Figure.QPS) + ")")
            .orElse("");
  }

  private static String bounds(Range range, boolean perSec) {
    DoubleFunction<String> digits = perSec ? Units::number : QuorumText::number;
    String unit = perSec ? "/s" : " ms";
    if (Double.isInfinite(range.high())) {
      return "at least " + digits.apply(range.low()) + unit;
    }
    return (range.isExact() ? "" : digits.apply(range.low()) + " to ")
        + digits.apply(range.high())
        + unit;
  }
}
