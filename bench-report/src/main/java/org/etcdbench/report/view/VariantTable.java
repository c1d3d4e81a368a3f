package org.etcdbench.report.view;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.report.doc.ChangeCells;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;
import org.etcdbench.report.util.Texts;

/** The throughput and latency of two variants side by side, with each change and its interval. */
final class VariantTable {
  private VariantTable() {}

  static Table of(Summary summary) {
    List<Head> heads = new ArrayList<>(List.of(Head.text("")));
    for (String group : List.of("requests/s", SummaryLabels.latency(summary) + " (ms)")) {
      for (String value : summary.values()) {
        heads.add(Head.figures(SummaryLabels.heading(summary, value)).under(group));
      }
    }
    heads.add(Head.figures("change").under(changedMetric(summary)));
    heads.add(Head.figures("95% interval").under(changedMetric(summary)));
    List<Table.Body> bodies =
        Table.bodies(
            summary.tests(),
            test -> Texts.join(", ", test.operation(), test.details()),
            test -> line(summary, test));
    String note =
        Stream.concat(
                Stream.of(
                    SummaryLabels.legend(summary),
                    SummaryLabels.changeLegend(summary),
                    SummaryLabels.uncertainLegend(
                        summary, summary.tests().stream().map(test -> change(summary, test)))),
                summary.marks().stream().map(Mark::footnote))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(" "));
    return new Table("", note, heads, bodies);
  }

  private static String changedMetric(Summary summary) {
    if (summary.tests().stream().allMatch(TestRow::open)) {
      return summary.latencyName();
    }
    return summary.tests().stream().noneMatch(TestRow::open) ? "requests/s" : "";
  }

  private static Change change(Summary summary, TestRow test) {
    return test.of(summary.values().get(1)).map(test::telling).orElse(Change.NONE);
  }

  private static Table.Line line(Summary summary, TestRow test) {
    String name = Texts.join(", ", test.target(), SummaryLabels.load(summary, test));
    List<Cell> cells = new ArrayList<>();
    cells.add(Cell.of("  " + (name + " " + Mark.symbols(test.marks())).strip()));
    summary
        .values()
        .forEach(value -> cells.add(SummaryLabels.validFigure(test, value, test::rateText)));
    summary.values().forEach(value -> cells.add(SummaryLabels.latencyCell(summary, test, value)));
    Change change = change(summary, test);
    cells.add(change.text().isEmpty() ? SummaryLabels.figure("") : ChangeCells.of(change));
    cells.add(
        Cell.of(
            test.figures().stream().allMatch(Figures::usable)
                ? change.interval()
                : "not compared"));
    return new Table.Line(false, cells);
  }
}
