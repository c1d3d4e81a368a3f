package org.etcdbench.report.internal.view.trend;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.chart.Spark;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.format.terminal.Sparkline;
import org.etcdbench.report.internal.Groups;
import org.etcdbench.report.internal.doc.BarTable;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.doc.Table;
import org.etcdbench.report.internal.doc.Table.Head;
import org.etcdbench.report.internal.doc.Tone;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.summary.TrendAnswer;
import org.etcdbench.report.summary.TrendAnswer.Remark;
import org.etcdbench.report.summary.TrendRow;
import org.etcdbench.report.table.FigureColumn;
import org.etcdbench.report.table.TrendCells;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendChange;
import org.etcdbench.report.trend.TrendPoint;
import org.etcdbench.report.trend.TrendSeries;

/** The changes across many results, and the history of each test. */
public final class TrendView {
  private static final int SUMMARY_REMARKS = 3;
  private static final int SUMMARY_ROWS = 6;
  private static final int SPARKLINE_POINTS = 24;

  /** With {@link #PAGE_ROWS}, the most that fit on one printed page. */
  private static final int PAGE_REMARKS = 6;

  private static final int PAGE_ROWS = 28;

  /** With fewer than four points on each side, only large changes are detected. */
  private static final int MIN_RELIABLE_POINTS = 8;

  private static final List<Head> COST_HEADS =
      List.of(
          Head.text("members' cost"),
          Head.figures("current mean"),
          Head.figures("change"),
          Head.text("history"));

  private final TrendAnswer answer;
  private final String headline;

  private TrendView(TrendAnswer answer, String headline) {
    this.answer = answer;
    this.headline = headline;
  }

  public static Document of(Trend trend) {
    return of(trend, TrendAnswer.of(trend).remarks().get(0).text(), basis(trend));
  }

  public static String pageTitle(Trend trend) {
    return "Trend of " + Units.count(trend.results().size(), "result");
  }

  /** Builds the document with a custom headline and description of the data. */
  public static Document of(Trend trend, String headline, String basis) {
    TrendAnswer answer = TrendAnswer.of(trend);
    TrendView view = new TrendView(answer, headline);
    Block full = new Block.Graphic(view::firstScreen, view.remarks(answer.remarks().size()));
    List<Block> summary =
        List.of(
            new Block.Fitted(
                List.of(full), SUMMARY_ROWS, variant -> view.brief(SUMMARY_ROWS - variant)),
            new Block.Facts(List.of(new Block.Fact("Based on", basis))));
    return Document.of("", summary)
        .plus(() -> List.of(TrendChanges.of(trend, answer), TrendHistory.of(trend, answer)));
  }

  private List<Block> remarks(int limit) {
    List<Remark> remarks = answer.remarks();
    List<Block.Note> notes =
        remarks.stream()
            .limit(limit)
            .skip(1)
            .map(one -> new Block.Note(tone(one.badge()), one.badge().word(), "", one.text(), ""))
            .toList();
    TrendAnswer.Badge status = remarks.get(0).badge();
    int omitted = remarks.size() - limit;
    return List.of(
        Block.Answer.of(tone(status), status.word(), List.of(headline), ""),
        new Block.Notes(notes),
        new Block.Prose(omitted > 0 ? Block.Fitted.omitted(omitted, "change") : ""));
  }

  private static Tone tone(TrendAnswer.Badge badge) {
    return switch (badge) {
      case WORSE -> Tone.BAD;
      case WAIT, NOT_RECOVERED -> Tone.WARN;
      case BETTER, NOT_WORSE -> Tone.GOOD;
    };
  }

  private List<Block> brief(int maxRows) {
    List<Block> blocks = new ArrayList<>(remarks(SUMMARY_REMARKS));
    List<TrendRow> changed =
        answer.rows().stream()
            .filter(TrendRow::changed)
            .sorted(Comparator.comparing(row -> !worse(row)))
            .toList();
    List<TrendRow> shown = changed.stream().limit(maxRows).toList();
    List<TrendRow> timed = shown.stream().filter(row -> hasChanges(row, false)).toList();
    if (!timed.isEmpty()) {
      blocks.add(table(timed));
    }
    blocks.addAll(costs(shown));
    if (changed.size() > maxRows) {
      blocks.add(new Block.Prose(Block.Fitted.omitted(changed.size() - maxRows, "test")));
    }
    return blocks;
  }

  private static boolean hasChanges(TrendRow row, boolean inCosts) {
    return changes(row, inCosts).findAny().isPresent();
  }

  /** The series with a change, either among the members' costs or among the other metrics. */
  private static Stream<TrendSeries> changes(TrendRow row, boolean inCosts) {
    return row.series().stream()
        .filter(series -> series.metric().cost().isPresent() == inCosts)
        .filter(series -> TrendRow.change(series).isPresent());
  }

  /** A table of the members' costs that changed; nothing if none did. */
  private List<Block> costs(List<TrendRow> rows) {
    List<Table.Body> tests =
        Table.bodies(
            rows.stream().flatMap(row -> changes(row, true)).toList(),
            series -> RowWords.capitalized(answer.nameOf(series)),
            TrendView::costLine);
    return tests.isEmpty() ? List.of() : List.of(new Table("", "", COST_HEADS, tests));
  }

  private static Table.Line costLine(TrendSeries series) {
    double[] values = series.points().stream().mapToDouble(TrendPoint::value).toArray();
    return new Table.Line(
        false,
        List.of(
            Table.Cell.of("  " + series.metric().name()),
            Table.Cell.of(TrendHistory.text(series.metric(), series.latestLevel())),
            change(Optional.of(series)),
            Table.Cell.of(Sparkline.of(values, SPARKLINE_POINTS))));
  }

  private static boolean worse(TrendRow row) {
    return row.series().stream()
        .flatMap(series -> TrendRow.change(series).stream())
        .anyMatch(change -> change.meaning() == TrendChange.Meaning.WORSE);
  }

  private static Table table(List<TrendRow> rows) {
    List<Head> heads =
        List.of(
            Head.figures(TrendCells.membersHeading(rows)),
            Head.figures(FigureColumn.QPS.heading()),
            Head.figures("change"),
            Head.figures(TrendCells.latencyHeading(rows).map(name -> name + " (ms)").orElse("")),
            Head.figures("change"),
            Head.text("history"));
    return new Table(
        "",
        "",
        heads,
        Table.bodies(rows, row -> RowWords.capitalized(row.name()), TrendView::line));
  }

  private static Table.Line line(TrendRow row) {
    return Table.Line.of(
        row.members(),
        TrendCells.throughput(row),
        change(row.throughput()).text(),
        TrendCells.latencyMs(row).map(Units::ms).orElse(""),
        change(row.latency()).text(),
        Sparkline.of(TrendCells.history(row), SPARKLINE_POINTS));
  }

  private List<Block> firstScreen() {
    List<TrendRow> shown = answer.rows().stream().limit(PAGE_ROWS).toList();
    boolean severalBeds = shown.stream().map(TrendRow::bed).distinct().count() > 1;
    List<Block> blocks = new ArrayList<>(remarks(PAGE_REMARKS));
    List<TrendRow> timed =
        shown.stream().filter(row -> row.throughput().or(row::latency).isPresent()).toList();
    blocks.add(
        new Block.Bars(
            "", Groups.map(timed, row -> severalBeds ? row.bed().label() : "", TrendView::bars)));
    blocks.addAll(costs(shown));
    int omitted = answer.rows().size() - shown.size();
    if (omitted > 0) {
      blocks.add(
          new Block.Prose(Units.count(omitted, "more test") + " in the History by test section."));
    }
    return blocks;
  }

  private static BarTable bars(String title, List<TrendRow> rows) {
    List<BarTable.Entry> entries =
        Groups.map(
            rows,
            row -> RowWords.capitalized(row.name()),
            (name, sizes) -> new BarTable.Entry(name, sizes.stream().map(TrendView::bar).toList()));
    String members = TrendCells.membersHeading(rows);
    String latency = TrendCells.latencyHeading(rows).orElse("");
    return new BarTable(title, members, FigureColumn.QPS.heading(), latency, true, entries);
  }

  private static BarTable.Line bar(TrendRow row) {

    double[] values = TrendCells.history(row);
    return new BarTable.Line(
        row.members(),
        values.length == 0 ? "" : Spark.svg(values),
        TrendCells.throughput(row),
        change(row.throughput().or(row::latency)),
        TrendCells.latencyMs(row).map(Units::time).orElse(""));
  }

  private static Table.Cell cell(TrendChange change) {
    Tone confirmed = change.meaning() == TrendChange.Meaning.WORSE ? Tone.BAD : Tone.GOOD;
    return new Table.Cell(TrendCells.change(change), "", change.waits() ? Tone.NEUTRAL : confirmed);
  }

  private static Table.Cell change(Optional<TrendSeries> series) {
    return series.flatMap(TrendRow::change).map(TrendView::cell).orElse(Table.Cell.EMPTY);
  }

  /** Describes the analyzed results, the thresholds and the excluded data. */
  public static String basis(Trend trend) {
    List<String> days =
        trend.results().stream().map(result -> TrendHistory.day(result.startedAt())).toList();
    TreeSet<String> profiles = new TreeSet<>();
    trend.results().forEach(result -> profiles.add(result.profile().name()));
    StringBuilder text = new StringBuilder(Units.count(days.size(), "result"));
    text.append(" of ").append(String.join(", ", profiles));
    if (!days.isEmpty()) {
      text.append(", ").append(days.get(0)).append(" to ").append(days.get(days.size() - 1));
    }
    text.append(" (UTC). A change must have p < ").append(trend.settings().pValue());
    text.append(" and exceed ").append(trend.settings().minChangePct()).append("%.");
    int invalid = trend.series().stream().mapToInt(TrendSeries::invalid).sum();
    if (invalid > 0) {
      text.append(" Excluded: " + Units.count(invalid, "point") + " from invalid tests.");
    }
    Groups.by(trend.series(), series -> whyUnsupported(series.metric()))
        .forEach(
            (why, series) -> {
              int points = series.stream().mapToInt(TrendSeries::unsupported).sum();
              if (points > 0) {
                text.append(" Excluded: " + Units.count(points, "point") + why);
              }
            });
    List<TrendSeries> retired = trend.series().stream().filter(one -> !one.current()).toList();
    if (!retired.isEmpty()) {
      long changed = retired.stream().filter(one -> one.latestConfirmed().isPresent()).count();
      text.append(" Not counted: " + retired.size() + " series missing from the newest result");
      text.append(" for the same profile and machine");
      text.append(changed == 0 ? "." : ", of which " + changed + " changed.");
    }
    long few = trend.series().stream().filter(s -> s.points().size() < MIN_RELIABLE_POINTS).count();
    if (few > 0) {
      text.append(" " + few + (few == 1 ? " series has" : " series have") + " fewer than ");
      text.append(MIN_RELIABLE_POINTS + " points, too few for a reliable trend.");
    }
    return text.toString();
  }

  private static String whyUnsupported(Metric metric) {
    if (metric.cost().isEmpty()) {
      return " based on too few requests, or withheld.";
    }
    return metric.aggregation() == Metric.Aggregation.MEAN_OF_PEAKS
        ? " where memory was not measured, or the members stored a different amount of data."
        : " where " + metric.name() + " was not measured.";
  }
}
