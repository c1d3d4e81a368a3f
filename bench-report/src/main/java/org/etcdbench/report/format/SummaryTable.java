package org.etcdbench.report.format;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;

/**
 * The table of a run summary. It has one row for each test with the compared values side by side,
 * or one row for each value if that is too wide. Columns are condensed until the table fits the
 * width, and the least important rows are omitted until the summary fits one screen.
 */
final class SummaryTable {
  private static final int VALUE_WIDTH = 16;
  private static final String CLIENTS = " clients";

  /** Before each kind of the requests in the line above. */
  private static final String PART = "- ";

  private static final int MIN_NAME_WIDTH = 16;
  private static final int WRAPPED_NAME_WIDTH = 12;
  private static final int MAX_PROBLEM_WIDTH = 10;
  private static final int MIN_ROWS = 3;

  /** The seven tests of a size comparison are printed even if targets lengthen the summary. */
  private static final int MIN_COMPARED_ROWS = 7;

  /** A table of this many rows may make the summary longer than usual. */
  private static final int USUAL_ROWS = 9;

  /** Of the request kinds in a mix, this many of the slowest rank before the most frequent. */
  private static final int SLOWEST_PARTS = 2;

  private final Summary summary;
  private final int width;
  private final boolean colours;

  SummaryTable(Summary summary, int width, boolean colours) {
    this.summary = summary;
    this.width = width;
    this.colours = colours;
  }

  /** How far the columns are condensed. Each level includes the ones before it. */
  private enum Layout {
    /** All columns. */
    WIDE,
    /** A target or load that all rows share moves below the table. */
    SHARED_BELOW,
    /**
     * Latency columns share a heading, and phases and details join the name. Values that stand side
     * by side lose their change columns.
     */
    COMPACT,
    /**
     * The margin of error is omitted. Next to values that stand side by side, names are wrapped.
     */
    MINIMAL;

    boolean atLeast(Layout other) {
      return compareTo(other) >= 0;
    }
  }

  /** A column: what stands above it, and its cell for a line. */
  private record Column<T>(String head, boolean left, Function<T, String> cell) {
    static <T> Column<T> text(String head, Function<T, String> cell) {
      return new Column<>(head, true, cell);
    }

    static <T> Column<T> figure(String head, Function<T, String> cell) {
      return new Column<>(head, false, cell);
    }
  }

  /**
   * The table and its notes.
   *
   * @param otherLines the length of the rest of the summary
   */
  List<String> lines(int otherLines) {
    if (summary.compares() && !byRate()) {
      List<Line> tests = summary.tests().stream().map(SummaryTable::mainLine).toList();
      for (Layout layout : sideBySideLayouts()) {
        if (sideBySide(summary.tests(), layout).width() <= width) {
          return shortened(
              tests,
              MIN_COMPARED_ROWS,
              otherLines,
              shown ->
                  withNotes(
                      sideBySide(shown.stream().map(Line::test).toList(), layout),
                      layout,
                      tests.size() - shown.size()));
        }
      }
    }
    List<Line> all = allLines();
    return shortened(all, MIN_ROWS, otherLines, shown -> fitted(shown, all.size() - shown.size()));
  }

  /** Two values always have a change column; the headline has the changes of more. */
  private List<Layout> sideBySideLayouts() {
    return summary.values().size() > 2
        ? List.of(Layout.values())
        : List.of(Layout.WIDE, Layout.SHARED_BELOW);
  }

  /** The figures that decide how important a test is: invalid ones, if it has any. */
  private static Line mainLine(TestRow test) {
    return new Line(
        test, test.figures().stream().min(Comparator.comparing(Figures::usable)).orElseThrow());
  }

  /** Renders as many of the most important lines as fit, in their original order. */
  private static List<String> shortened(
      List<Line> all, int minRows, int otherLines, Function<List<Line>, List<String>> render) {
    List<Integer> ranked = ranked(all);
    long important = Math.max(USUAL_ROWS, all.stream().filter(line -> !line.test().part()).count());
    int rows = Math.min(all.size(), SummaryPage.MAX_LINES);
    while (true) {
      List<String> lines =
          render.apply(ranked.stream().limit(rows).sorted().map(all::get).toList());
      int limit = rows <= important ? SummaryPage.MAX_LINES : SummaryPage.USUAL_LINES;
      if (rows <= minRows || otherLines + lines.size() <= limit) {
        return lines;
      }
      rows--;
    }
  }

  /** Indexes by importance: tests before their parts, and invalid rows before valid ones. */
  private static List<Integer> ranked(List<Line> all) {
    // of the watchers, the last one bounds the others
    List<TestRow> watchers =
        all.stream()
            .map(Line::test)
            .filter(test -> test.part() && !test.times().isEmpty())
            .distinct()
            .toList();
    List<TestRow> earlierWatchers = watchers.subList(0, Math.max(0, watchers.size() - 1));
    List<Line> slowest =
        all.stream()
            .filter(line -> !watchers.contains(line.test()))
            .filter(line -> line.test().part() && Double.isFinite(line.figures().longestMs()))
            .sorted(Comparator.comparingDouble(line -> -line.figures().longestMs()))
            .limit(SLOWEST_PARTS)
            .toList();
    Comparator<Line> importance =
        Comparator.comparing((Line line) -> line.test().part())
            .thenComparing(line -> line.figures().usable())
            .thenComparing(line -> earlierWatchers.contains(line.test()))
            .thenComparing(line -> !line.changed())
            .thenComparing(line -> !slowest.contains(line))
            .thenComparingDouble(line -> line.test().part() ? -line.figures().perSec() : 0);
    return IntStream.range(0, all.size())
        .boxed()
        .sorted(Comparator.comparing(all::get, importance))
        .toList();
  }

  /** The widest layout that fits; names are wrapped as a last resort. */
  private List<String> fitted(List<Line> shown, int omitted) {
    for (Layout layout : Layout.values()) {
      TextGrid grid = below(shown, layout, Integer.MAX_VALUE);
      if (grid.width() <= width) {
        return withNotes(grid, layout, omitted);
      }
    }
    int nameWidth = width;
    TextGrid grid = below(shown, Layout.MINIMAL, nameWidth);
    while (grid.width() > width && nameWidth > MIN_NAME_WIDTH) {
      nameWidth--;
      grid = below(shown, Layout.MINIMAL, nameWidth);
    }
    return withNotes(grid, Layout.MINIMAL, omitted);
  }

  private List<String> withNotes(TextGrid grid, Layout layout, int omitted) {
    List<String> notes = new ArrayList<>();
    TestRow first = summary.tests().get(0);
    if (movesBelow(TestRow::target, layout)) {
      notes.add("Target: " + (first.target().equals("all") ? "all members" : first.target()) + ".");
    }
    if (!phasedMix() && movesBelow(TestRow::load, layout)) {
      notes.add("Load: " + first.load() + ".");
    }
    if (omitted > 0) {
      notes.add(SummaryPage.omitted(omitted, "row"));
    }
    SummaryPage page = new SummaryPage(width, colours);
    page.add(grid.lines());
    if (!notes.isEmpty()) {
      page.paragraph(String.join(" ", notes));
    }
    summary.marks().stream()
        .filter(mark -> any(test -> marksOf(test).contains(mark)))
        .forEach(mark -> page.paragraph(mark.footnote()));
    return page.lines();
  }

  private boolean movesBelow(Function<TestRow, String> cell, Layout layout) {
    List<String> values = summary.tests().stream().map(cell).distinct().toList();
    return layout.atLeast(Layout.SHARED_BELOW) && values.size() == 1 && !values.get(0).isEmpty();
  }

  private boolean byRate() {
    return summary.key().ofScenario().filter(ScenarioKey.RATE::equals).isPresent();
  }

  private TextGrid sideBySide(List<TestRow> shown, Layout layout) {
    boolean tails = summary.latency().equals(Metrics.LATENCY_P99) && !any(test -> !test.open());
    boolean compact = layout.atLeast(Layout.COMPACT);
    List<Column<TestRow>> names =
        names(test -> test, test -> compact ? compactName(mainLine(test)) : name(test), layout);
    List<Column<TestRow>> first = new ArrayList<>();
    List<Column<TestRow>> second = new ArrayList<>();
    for (String value : summary.values()) {
      String head = Wrap.shorten(value, VALUE_WIDTH);
      boolean changes = !first.isEmpty() && !compact;
      first.add(Column.figure(head, test -> first(test, value, tails)));
      second.add(Column.figure(head, test -> second(test, value)));
      // at a rate, the latency is what changes
      if (changes && any(test -> !test.open())) {
        first.add(Column.figure("change", test -> test.open() ? "" : change(test, value)));
      }
      if (changes && any(TestRow::open)) {
        second.add(Column.figure("change", test -> test.open() ? change(test, value) : ""));
      }
    }
    List<Column<TestRow>> marks = marks(test -> test);
    List<Column<TestRow>> all =
        Stream.of(names, first, second, marks).flatMap(List::stream).toList();
    TextGrid grid = grid(all);
    String by = " by " + summary.key().label().replace('_', ' ');
    List<TextGrid.Head> heads = new ArrayList<>();
    heads.add(new TextGrid.Head("", names.size()));
    heads.add(new TextGrid.Head((tails ? "mean (ms)" : "requests/s") + by, first.size()));
    heads.add(new TextGrid.Head(latencyName() + " (ms)", second.size()));
    marks.forEach(column -> heads.add(new TextGrid.Head("", 1)));
    grid.addHeads(heads);
    write(
        grid,
        all,
        shown,
        test -> test,
        layout == Layout.MINIMAL ? WRAPPED_NAME_WIDTH : Integer.MAX_VALUE);
    return grid;
  }

  /** The column of footnote symbols; none if no test is marked. */
  private <T> List<Column<T>> marks(Function<T, TestRow> test) {
    return summary.marks().isEmpty()
        ? List.of()
        : List.of(Column.text("", line -> Mark.symbols(marksOf(test.apply(line)))));
  }

  private String latencyName() {
    return summary.latencyName().replace(" latency", "");
  }

  private String first(TestRow test, String value, boolean tails) {
    return test.of(value)
        .map(
            figures ->
                !figures.usable()
                    ? Tint.BAD.of(figures.runs() == 0 ? "no data" : "invalid", colours)
                    : known(tails ? Units.ms(figures.meanMs()) : test.rateText(figures)))
        .orElse("-");
  }

  private static String second(TestRow test, String value) {
    return test.of(value)
        .filter(Figures::usable)
        .map(figures -> known(test.latencyText(figures)))
        .orElse("-");
  }

  private static String known(String text) {
    return text.isEmpty() ? "-" : text;
  }

  private String change(TestRow test, String value) {
    boolean usable = test.figures().stream().allMatch(Figures::usable);
    return test.of(value).filter(figures -> usable).map(test::telling).map(this::text).orElse("");
  }

  private String text(Change change) {
    Tint tint =
        switch (change.kind()) {
          case BETTER -> Tint.GOOD;
          case WORSE -> Tint.BAD;
          case SAME, UNCLEAR, PRELIMINARY, UNKNOWN -> Tint.NONE;
        };
    return tint.of(change.text(), colours);
  }

  /** A test's figures for one value, or in one phase. */
  private record Line(TestRow test, Figures figures) {
    /** Whether its requests are meant to be too few for a median, as full lists in a mix are. */
    boolean rare() {
      return (test.part() || !test.times().isEmpty())
          && Double.isNaN(figures.medianMs())
          && Double.isFinite(figures.longestMs());
    }

    /** Whether it has too few requests for a percentile, as one client has on a slow network. */
    boolean hasOnlyMean() {
      return !rare()
          && figures.usable()
          && Double.isFinite(figures.meanMs())
          && Double.isNaN(figures.medianMs())
          && Double.isNaN(figures.latencyMs());
    }

    boolean phase() {
      return !test.figures().contains(figures);
    }

    boolean changed() {
      return test.figures().stream().anyMatch(one -> test.telling(one).significant());
    }
  }

  private List<Line> allLines() {
    return summary.tests().stream()
        .flatMap(
            test ->
                test.figures().stream()
                    .flatMap(
                        one ->
                            one.phases().isEmpty() || test.part() || test.figures().size() > 1
                                ? Stream.of(one)
                                : one.phases().stream())
                    .map(one -> new Line(test, one)))
        .toList();
  }

  private TextGrid below(List<Line> lines, Layout layout, int nameWidth) {
    boolean compact = layout.atLeast(Layout.COMPACT);
    List<Column<Line>> columns =
        names(Line::test, line -> compact ? compactName(line) : name(line.test()), layout);
    if (summary.compares() || (!compact && lines.stream().anyMatch(Line::phase))) {
      String head = summary.compares() ? summary.key().label().replace('_', ' ') : "phase";
      columns.add(Column.figure(head, line -> value(line, compact)));
    }
    columns.add(Column.figure("requests/s", line -> known(line.test().rateText(line.figures()))));
    if (!layout.atLeast(Layout.MINIMAL)
        && lines.stream().anyMatch(line -> Double.isFinite(line.figures().perSecErrorPct()))) {
      columns.add(Column.figure("\u00b1", line -> Units.error(line.figures().perSecErrorPct())));
    }
    int beforeLatencies = columns.size();
    List<Column<Line>> latencies = latencies(lines, compact ? "" : " (ms)");
    columns.addAll(latencies);
    if (summary.compares() && !byRate()) {
      columns.add(Column.figure("change", line -> text(line.test().telling(line.figures()))));
    }
    columns.addAll(marks(Line::test));
    if (lines.stream().anyMatch(line -> !line.figures().usable())) {
      columns.add(Column.text("", line -> problem(line.figures(), compact)));
    }
    TextGrid grid = grid(columns);
    if (compact) {
      List<TextGrid.Head> heads = new ArrayList<>();
      heads.add(new TextGrid.Head("", beforeLatencies));
      heads.add(
          new TextGrid.Head(latencies.size() > 1 ? "latency (ms)" : "(ms)", latencies.size()));
      IntStream.range(beforeLatencies + latencies.size(), columns.size())
          .forEach(column -> heads.add(new TextGrid.Head("", 1)));
      grid.addHeads(heads);
    }
    write(grid, columns, lines, Line::test, nameWidth);
    return grid;
  }

  private List<Column<Line>> latencies(List<Line> lines, String unit) {
    List<Column<Line>> columns = new ArrayList<>();
    if (!summary.latency().equals(Metrics.LATENCY_MEAN)
        && (lines.stream().anyMatch(Line::hasOnlyMean) || isBaseline())) {
      columns.add(Column.figure("mean" + unit, line -> known(Units.ms(line.figures().meanMs()))));
    }
    if (lines.stream().anyMatch(line -> Double.isFinite(line.figures().medianMs()))) {
      columns.add(
          Column.figure("median" + unit, line -> known(Units.ms(line.figures().medianMs()))));
    }
    columns.add(
        Column.figure(
            latencyName() + unit, line -> known(line.test().latencyText(line.figures()))));
    if (lines.stream().anyMatch(Line::rare)) {
      columns.add(Column.figure("max" + unit, line -> known(Units.ms(line.figures().longestMs()))));
    }
    return columns;
  }

  /** Plain tests at a fixed rate are what {@code predict} starts from, and it predicts the mean. */
  private boolean isBaseline() {
    return !summary.compares()
        && !any(test -> !test.open() || test.part() || !test.times().isEmpty())
        && allLines().stream().noneMatch(Line::phase);
  }

  private String value(Line line, boolean compact) {
    if (line.test().part() && !summary.compares()) {
      return "";
    }
    String value = line.figures().value();
    return compact ? Wrap.shorten(value, 2 * VALUE_WIDTH) : value;
  }

  private String problem(Figures figures, boolean compact) {
    boolean tooLong = compact && figures.problem().length() > MAX_PROBLEM_WIDTH;
    return Tint.BAD.of(tooLong ? "invalid" : Tint.plain(figures.problem()), colours);
  }

  private static String name(TestRow test) {
    return (test.part() ? PART : "") + Tint.plain(test.operation());
  }

  private String compactName(Line line) {
    String details = line.test().details().isEmpty() ? "" : ", " + line.test().details();
    String phase = line.phase() && !summary.compares() ? ", phase " + line.figures().value() : "";
    return name(line.test()) + Tint.plain(details + phase);
  }

  /** The columns that identify a test. */
  private <T> List<Column<T>> names(
      Function<T, TestRow> test, Function<T, String> name, Layout layout) {
    List<Column<T>> columns = new ArrayList<>();
    columns.add(Column.text("", name));
    if (any(row -> !row.target().isEmpty()) && !movesBelow(TestRow::target, layout)) {
      columns.add(Column.text("target", line -> Tint.plain(test.apply(line).target())));
    }
    boolean clients =
        summary.tests().stream().allMatch(row -> row.load().matches("\\d+ clients?|"));
    if (!phasedMix() && any(row -> !row.load().isEmpty()) && !movesBelow(TestRow::load, layout)) {
      columns.add(
          Column.figure(
              clients ? CLIENTS.strip() : "load",
              line -> {
                String load = test.apply(line).load();
                return clients ? load.replaceFirst(" clients?", "") : load;
              }));
    }
    if (!layout.atLeast(Layout.COMPACT) && any(row -> !row.details().isEmpty())) {
      columns.add(Column.text("", line -> Tint.plain(test.apply(line).details())));
    }
    return columns;
  }

  /** Each phase shows its own rate, and the rates of a mix would fill a third of the line. */
  private boolean phasedMix() {
    return any(TestRow::part)
        && !any(row -> row.figures().stream().anyMatch(one -> one.phases().isEmpty()));
  }

  private boolean any(Predicate<TestRow> which) {
    return summary.tests().stream().anyMatch(which);
  }

  private static <T> TextGrid grid(List<Column<T>> columns) {
    Set<Integer> left = new HashSet<>();
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).left()) {
        left.add(i);
      }
    }
    return new TextGrid(columns.size(), left);
  }

  /** Rates with and without a quota cannot be compared, so each kind has its own heading. */
  private <T> void write(
      TextGrid grid,
      List<Column<T>> columns,
      List<T> lines,
      Function<T, TestRow> test,
      int nameWidth) {
    grid.addCells(columns.stream().map(Column::head).toList());
    for (String quota :
        lines.stream()
            .map(test)
            .map(TestRow::quota)
            .distinct()
            .sorted(Comparator.reverseOrder())
            .toList()) {
      if (groupsByQuota()) {
        String heading =
            quota.isEmpty()
                ? "Without a CPU quota:"
                : "With a quota of " + quota + " (latency includes its pauses):";
        Wrap.at(heading, width).forEach(line -> grid.addText(Tint.STRONG.of(line, colours)));
      }
      addRows(
          grid,
          columns,
          lines.stream().filter(line -> test.apply(line).quota().equals(quota)).toList(),
          nameWidth);
    }
  }

  private boolean groupsByQuota() {
    return any(test -> test.quota().isEmpty()) && any(test -> !test.quota().isEmpty());
  }

  /** The marks that the heading of the test's group does not already explain. */
  private Set<Mark> marksOf(TestRow test) {
    return groupsByQuota() && !test.quota().isEmpty()
        ? Sets.difference(test.marks(), Set.of(Mark.THROTTLED))
        : test.marks();
  }

  private static <T> void addRows(
      TextGrid grid, List<Column<T>> columns, List<T> lines, int nameWidth) {
    String operation = "";
    for (T line : lines) {
      List<String> cells =
          new ArrayList<>(columns.stream().map(c -> c.cell().apply(line)).toList());
      String own = cells.get(0);
      if (own.equals(operation)) {
        cells.set(0, "");
      }
      operation = own;
      grid.addWrapped(cells, 0, nameWidth);
    }
  }
}
