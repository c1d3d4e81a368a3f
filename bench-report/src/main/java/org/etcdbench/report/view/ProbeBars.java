package org.etcdbench.report.view;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.ValueBar;
import org.etcdbench.report.compare.ProbeReads;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.BarTable;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.TextBars;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Summary;

/**
 * The bars for the probe's reads during one test.
 *
 * @param reads in the order of the compared values; may be empty
 */
record ProbeBars(Summary summary, List<ProbeReads> reads) {

  /** Empty without reads. */
  Optional<SummaryBars.Latencies> table() {
    return reads.stream()
        .map(ProbeReads::meanMs)
        .max(Double::compare)
        .map(greatestMs -> new SummaryBars.Latencies(greatestMs, this::table));
  }

  private BarTable table(double greatestMs) {
    List<BarTable.Line> lines = reads.stream().map(one -> line(one, greatestMs)).toList();
    String load =
        summary.tests().size() > 1
            ? RowWords.uncapitalized(summary.tests().get(reads.get(0).group()).label())
            : "this load";
    return new BarTable(
        "During " + load,
        summary.values().size() > 1 ? SummaryLabels.key(summary) : "",
        Metrics.LATENCY_MEAN.title(),
        "slowest",
        summary.compares(),
        List.of(new BarTable.Entry("Probe reads", lines)));
  }

  private BarTable.Line line(ProbeReads one, double greatestMs) {
    return new BarTable.Line(
        new SummaryBars(summary).label(one.row().value()),
        ValueBar.svg(
            summary.values().indexOf(one.row().value()),
            SummaryBars.LONGEST_BAR * one.meanMs() / greatestMs),
        Units.time(one.meanMs()),
        "",
        SummaryLabels.changeCell(
            summary.tests().get(one.group()), one.difference().map(Change::of).orElse(Change.NONE)),
        Units.time(one.maxMs()));
  }

  Optional<Block> text() {
    List<TextBars.Bar> bars =
        reads.stream()
            .map(
                one ->
                    new TextBars.Bar(
                        SummaryLabels.value(summary, one.row().value()),
                        one.meanMs(),
                        Units.time(one.meanMs())))
            .toList();
    return bars.isEmpty()
        ? Optional.empty()
        : Optional.of(TextBars.of("Probe reads: " + Metrics.LATENCY_MEAN.title(), bars));
  }
}
