package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.chart.Spark;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.html.Sheet.Goal;
import org.etcdbench.report.internal.doc.BarTable;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Tone;
import org.etcdbench.report.summary.TrendAnswer;
import org.etcdbench.report.summary.TrendAnswer.Remark;
import org.etcdbench.report.summary.TrendRow;
import org.etcdbench.report.table.FigureColumn;
import org.etcdbench.report.table.TrendCells;
import org.etcdbench.report.trend.TestBed;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendChange;

/** Lays out what many results come to: the verdict, and each test as a line with its figures. */
final class TrendSheet {
  /** More do not fit one printed page. */
  private static final int MOST_LINES = 28;

  private static final int MOST_REMARKS = 5;

  private TrendSheet() {}

  static Sheet of(Trend trend, TrendAnswer answer, TrendPage.Remarks remarks) {
    Remark first = answer.remarks().get(0);
    List<TrendRow> shown = answer.rows().stream().limit(MOST_LINES).toList();
    int left = answer.rows().size() - shown.size();
    return new Sheet(
        "Trend of " + Units.count(trend.results().size(), "result"),
        List.of(),
        new Sheet.Badge(tone(first.badge()), first.badge().word(), "", ""),
        remarks.sentence(),
        answer.remarks().stream().skip(1).limit(MOST_REMARKS).map(TrendSheet::goal).toList(),
        pictures(shown),
        left > 0 ? Units.count(left, "more test") + " in the History by test section." : "",
        List.of(new Sheet.Fact("Based on", remarks.basis(), "")));
  }

  private static Goal goal(Remark remark) {
    return new Goal(
        tone(remark.badge()), remark.badge().word().toLowerCase(Locale.ROOT), remark.text());
  }

  private static Tone tone(TrendAnswer.Badge badge) {
    return switch (badge) {
      case WORSE -> Tone.BAD;
      case WAIT, NOT_RECOVERED -> Tone.WARN;
      case BETTER, NOT_WORSE -> Tone.GOOD;
    };
  }

  /** One for each machine and profile. */
  private static List<BarTable> pictures(List<TrendRow> rows) {
    Map<TestBed, List<TrendRow>> beds =
        rows.stream()
            .collect(Collectors.groupingBy(TrendRow::bed, LinkedHashMap::new, Collectors.toList()));
    return beds.entrySet().stream()
        .map(bed -> picture(beds.size() > 1 ? bed.getKey().label() : "", bed.getValue()))
        .toList();
  }

  private static BarTable picture(String title, List<TrendRow> rows) {
    Map<String, List<TrendRow>> tests =
        rows.stream()
            .collect(
                Collectors.groupingBy(TrendRow::name, LinkedHashMap::new, Collectors.toList()));
    List<BarTable.Entry> entries = new ArrayList<>();
    tests.forEach(
        (name, lines) ->
            entries.add(
                new BarTable.Entry(
                    RowWords.capitalized(name), lines.stream().map(TrendSheet::line).toList())));
    String members = TrendCells.membersHeading(rows);
    String latency = TrendCells.latencyHeading(rows).orElse("");
    return new BarTable(title, members, FigureColumn.QPS.heading(), latency, true, entries);
  }

  private static BarTable.Line line(TrendRow row) {
    Optional<TrendChange> change = row.throughput().or(row::latency).flatMap(TrendRow::change);
    double[] values = TrendCells.history(row);
    return new BarTable.Line(
        row.members(),
        values.length == 0 ? "" : Spark.svg(values),
        TrendCells.throughput(row),
        change.map(TrendSheet::cell).orElse(Table.Cell.EMPTY),
        TrendCells.latencyMs(row).map(Units::time).orElse(""));
  }

  private static Table.Cell cell(TrendChange change) {
    Tone confirmed = change.meaning() == TrendChange.Meaning.WORSE ? Tone.BAD : Tone.GOOD;
    return new Table.Cell(TrendCells.change(change), "", change.waits() ? Tone.NEUTRAL : confirmed);
  }
}
