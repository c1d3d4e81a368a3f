package org.etcdbench.report.view;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Table;
import org.etcdbench.report.doc.Table.Cell;
import org.etcdbench.report.doc.Table.Head;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;
import org.etcdbench.report.util.Texts;
import org.etcdbench.report.view.SummaryRows.Row;

/** Builds one variant of the terminal summary's table. The writer omits empty columns. */
final class SummaryTable {
  private static final int MAX_PROBLEM_WIDTH = 14;

  /** A target or load that at least this many rows share is stated once instead of in a column. */
  private static final int MIN_SHARING_ROWS = 3;

  private final Summary summary;
  private final SummaryRows rows;
  private final List<Row> shown;
  private final boolean groupsByQuota;
  private final boolean groupsByLoad;
  private final List<Head> heads = new ArrayList<>();
  private final List<Function<Row, Cell>> columns = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  SummaryTable(Summary summary, SummaryRows rows, int variant) {
    this.summary = summary;
    this.rows = rows;
    this.shown = rows.shown(variant);
    this.groupsByQuota = groupsByQuota();
    this.groupsByLoad = groupsByLoad();
    addNames();
    if (rows.sideBySide()) {
      addComparedFigures();
    } else {
      addFigures();
    }
    add(Head.text(""), row -> Cell.of(Mark.symbols(marks(row))));

    notes.add(SummaryLabels.uncertainLegend(summary, changes.stream()));
    int omitted = rows.all().size() - shown.size();
    if (omitted > 0) {
      notes.add(Block.Fitted.omitted(omitted, "row"));
    }
    notes.removeIf(String::isEmpty);
  }

  /**
   * The table of the default summary. Beside an estimate that decides something, a table that
   * decides nothing would only seem to contradict it. It is left out, unless a test is invalid.
   */
  List<Block> brief() {
    Optional<EstimateTable> estimates = EstimateTable.of(summary);
    if (estimates.isEmpty() || !SummaryLabels.decidesNothing(changes)) {
      return blocks(SummaryLabels.contrastingTitle(summary));
    }
    boolean dispensable =
        estimates.get().estimates().stream().anyMatch(one -> one.change().significant())
            && !any(test -> !test.figures().stream().allMatch(Figures::usable));
    return dispensable
        ? List.of(new Block.Prose(SummaryLabels.undecidedTable(summary)))
        : blocks(SummaryLabels.undecidedTitle(summary));
  }

  /** The table and its notes. */
  List<Block> blocks(String title) {
    // the tests that an estimate is about come directly after it
    String estimated = EstimateTable.of(summary).map(EstimateTable::load).orElse("");
    Map<String, List<Row>> groups =
        shown.stream()
            .sorted(
                Comparator.comparing((Row row) -> row.test().quota().isEmpty())
                    .thenComparing(
                        row -> !estimated.isEmpty() && !row.test().load().equals(estimated)))
            .collect(
                Collectors.groupingBy(
                    row -> groupLabel(row.test()), LinkedHashMap::new, Collectors.toList()));
    List<Table.Body> bodies = new ArrayList<>();
    groups.forEach((label, group) -> bodies.add(new Table.Body(label, lines(group))));
    List<Block> blocks = new ArrayList<>();
    blocks.add(new Table(title, "", heads, bodies));
    blocks.add(new Block.Prose(String.join(" ", notes)));
    summary.marks().stream()
        .filter(mark -> any(test -> marks(test).contains(mark)))
        .forEach(mark -> blocks.add(new Block.Prose(SummaryLabels.footnote(summary, mark))));
    return blocks;
  }

  private List<Table.Line> lines(List<Row> group) {
    List<Table.Line> lines = new ArrayList<>();
    String previous = "";
    for (Row row : group) {
      List<Cell> cells = new ArrayList<>(columns.stream().map(cell -> cell.apply(row)).toList());
      if (name(row).equals(previous)) {
        cells.set(0, Cell.EMPTY);
      }
      previous = name(row);
      lines.add(new Table.Line(false, cells));
    }
    return lines;
  }

  private void add(Head head, Function<Row, Cell> cell) {
    heads.add(head);
    columns.add(cell);
  }

  private void addNames() {
    TestRow first = shown.get(0).test();
    add(Head.text(""), row -> Cell.of(name(row)));
    if (isShared(TestRow::target)) {
      notes.add("Target: " + (first.target().equals("all") ? "all members" : first.target()) + ".");
    } else if (any(test -> !test.target().isEmpty())) {
      add(Head.text("target"), row -> SummaryLabels.figure(row.test().target()));
    }
    // each phase shows its own rate, and the rates of a mix would fill a third of the line
    boolean phasedMix = any(TestRow::part) && shown.stream().anyMatch(Row::phase);
    if (phasedMix || comparesOnePhasedMix() || groupsByLoad) {
      return;
    }
    if (isShared(TestRow::load)) {
      notes.add("Load: " + first.load() + ".");
    } else {
      add(Head.text("load"), row -> Cell.of(SummaryLabels.load(summary, row.test())));
    }
  }

  /** The headline then states the load, whose column would push the figures out of the line. */
  private boolean comparesOnePhasedMix() {
    List<TestRow> wholes = summary.tests().stream().filter(test -> !test.part()).toList();
    return rows.sideBySide()
        && !summary.headline().isEmpty()
        && any(TestRow::part)
        && wholes.size() == 1
        && wholes.get(0).figures().stream().anyMatch(one -> !one.phases().isEmpty());
  }

  private static String name(Row row) {
    return (row.test().part() ? "- " : "")
        + Texts.join(
            ", ",
            row.test().operation(),
            row.test().details(),
            row.phase() ? "phase " + row.figures().value() : "");
  }

  private void addComparedFigures() {
    notes.add(SummaryLabels.legend(summary));
    boolean allOpen = !any(test -> !test.open());
    boolean means = allOpen && summary.latency().equals(Metrics.LATENCY_P99);
    String byKey = " by " + SummaryLabels.key(summary);
    String first = (means ? "mean (ms)" : "requests/s") + byKey;
    boolean hasFirst = any(TestRow::open) || !allLack(Figures::perSec);
    for (String value : hasFirst ? summary.values() : List.<String>of()) {
      add(
          Head.figures(SummaryLabels.heading(summary, value)).under(first),
          row ->
              SummaryLabels.validFigure(
                  row.test(),
                  value,
                  one -> means ? Units.ms(one.meanMs()) : row.test().rateText(one)));
      if (!any(TestRow::open)) {
        addChange(value, Head.figures("change").under(first), TestRow::telling);
      }
    }
    String second = SummaryLabels.latency(summary) + " (ms)" + (hasFirst ? "" : byKey);
    boolean hasSecond = !hasFirst || any(TestRow::open) || !allLack(Figures::latencyMs);
    for (String value : hasSecond ? summary.values() : List.<String>of()) {
      add(
          Head.figures(SummaryLabels.heading(summary, value)).under(second),
          row -> SummaryLabels.latencyCell(summary, row.test(), value));
      if (any(TestRow::open)) {
        String group = allOpen || summary.values().size() > 2 ? second : "";
        addChange(value, Head.figures("change").under(group), TestRow::telling);
      } else if (SummaryLabels.comparesSizes(summary) || !hasFirst) {
        addChange(
            value, Head.figures("change").under(second).asOptional(), (test, one) -> one.latency());
      }
    }
    if (shown.stream()
        .anyMatch(
            row ->
                row.test().figures().stream()
                    .anyMatch(one -> !row.test().telling(one).text().isEmpty()))) {
      notes.add(SummaryLabels.changeLegend(summary));
    }
  }

  /** With more than two values, the column is optional, because the headline has the changes. */
  private void addChange(String value, Head head, BiFunction<TestRow, Figures, Change> change) {
    if (value.equals(summary.values().get(0))) {
      return;
    }
    addChange(
        summary.values().size() > 2 ? head.asOptional() : head,
        row -> row.test().of(value).map(one -> change.apply(row.test(), one)).orElse(Change.NONE));
  }

  private void addChange(Head head, Function<Row, Change> change) {
    shown.stream().map(change).forEach(changes::add);
    add(head, row -> SummaryLabels.changeCell(row.test(), change.apply(row)));
  }

  private void addFigures() {
    if (summary.compares()) {
      add(
          Head.figures(SummaryLabels.key(summary)),
          row -> Cell.of((row.phase() ? row.test().figures().get(0) : row.figures()).value()));
    }
    add(
        Head.figures("requests/s"),
        row -> SummaryLabels.figure(row.test().rateText(row.figures())));
    add(
        Head.figures("\u00b1").asOptional(),
        row -> Cell.of(Units.error(row.figures().perSecErrorPct())));
    if (!summary.latency().equals(Metrics.LATENCY_MEAN)
        && (shown.stream().anyMatch(Row::hasOnlyMean) || isForecastBaseline())) {
      addLatency("mean", row -> Units.ms(row.figures().meanMs()));
    }
    if (shown.stream().anyMatch(row -> Double.isFinite(row.figures().medianMs()))) {
      addLatency("median", row -> Units.ms(row.figures().medianMs()));
    }
    if (!allLack(Figures::latencyMs)) {
      addLatency(
          SummaryLabels.latency(summary),
          row -> SummaryLabels.latencyText(summary, row.test(), row.figures()));
    }
    if (shown.stream().anyMatch(Row::rare)) {
      addLatency("max", row -> Units.ms(row.figures().longestMs()));
    }
    if (rows.hasChanges()) {
      addChange(Head.figures("change"), row -> row.test().telling(row.figures()));
    }
    add(Head.text(""), row -> problem(row.figures().problem()));
  }

  /** Whether all tests are valid and none has the figure, as in an imported table without it. */
  private boolean allLack(ToDoubleFunction<Figures> figure) {
    return summary.tests().stream()
        .flatMap(test -> test.figures().stream())
        .allMatch(one -> one.usable() && Double.isNaN(figure.applyAsDouble(one)));
  }

  private void addLatency(String name, Function<Row, String> text) {
    add(Head.figures(name + " (ms)"), text.andThen(SummaryLabels::figure));
  }

  private static Cell problem(String text) {
    return text.isEmpty()
        ? Cell.EMPTY
        : new Cell(text.length() > MAX_PROBLEM_WIDTH ? "invalid" : text, "", Tone.BAD);
  }

  /** {@code predict} starts from plain tests at a fixed rate, and predicts their mean. */
  private boolean isForecastBaseline() {
    return !summary.compares()
        && !any(test -> !test.open() || test.part() || !test.times().isEmpty())
        && shown.stream().noneMatch(Row::phase);
  }

  private String groupLabel(TestRow test) {
    String quota =
        test.quota().isEmpty()
            ? "without that quota, so these rates can be higher"
            : "slowed by a quota of " + test.quota() + " (latency includes pauses)";
    String label = Texts.join(", ", groupsByLoad ? test.load() : "", groupsByQuota ? quota : "");
    return label.isEmpty() ? "" : RowWords.capitalized(label) + ":";
  }

  /** Rates with and without a quota are not comparable, so each kind has its own heading. */
  private boolean groupsByQuota() {
    return any(test -> !test.quota().isEmpty())
        && any(test -> test.quota().isEmpty())
        && !any(TestRow::partlyThrottled);
  }

  /** Headings for a few common loads leave more room for the compared values than a column. */
  private boolean groupsByLoad() {
    long loads = distinct(TestRow::load);
    boolean wide = groupsByQuota || !summary.marks().isEmpty() || summary.values().size() > 2;
    return rows.sideBySide()
        && wide
        && loads > 1
        && loads * MIN_SHARING_ROWS <= shown.size()
        && !any(test -> test.part() || test.load().isEmpty());
  }

  /** The marks at the end of a row, which apply to all of its figures. */
  private Set<Mark> marks(Row row) {
    boolean notAll =
        row.test().partlyThrottled() && (rows.sideBySide() || !row.figures().throttled());
    return Sets.difference(marks(row.test()), notAll ? Set.of(Mark.THROTTLED) : Set.of());
  }

  /** The marks that the heading of the test's group does not already explain. */
  private Set<Mark> marks(TestRow test) {
    return groupsByQuota && !test.quota().isEmpty()
        ? Sets.difference(test.marks(), Set.of(Mark.THROTTLED))
        : test.marks();
  }

  private boolean isShared(Function<TestRow, String> property) {
    return shown.size() >= MIN_SHARING_ROWS
        && distinct(property) == 1
        && !property.apply(shown.get(0).test()).isEmpty();
  }

  private long distinct(Function<TestRow, String> property) {
    return shown.stream().map(Row::test).map(property).distinct().count();
  }

  private boolean any(Predicate<TestRow> condition) {
    return summary.tests().stream().anyMatch(condition);
  }
}
