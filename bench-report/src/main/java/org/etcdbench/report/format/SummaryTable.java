package org.etcdbench.report.format;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.digits.Amounts;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;

/**
 * The figures of a summary as text: a line for each test with the compared values side by side, or,
 * where that would be too wide or says little, a line for each of its figures.
 */
final class SummaryTable {
  private static final int VALUE_WIDTH = 16;
  private static final String CLIENTS = " clients";

  /** Before each kind of the requests in the line above. */
  private static final String PART = "- ";

  private final Summary summary;
  private final boolean colours;

  SummaryTable(Summary summary, boolean colours) {
    this.summary = summary;
    this.colours = colours;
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

  /** The layout that fits. */
  TextGrid fitting(int width) {
    if (summary.compares() && !byRate()) {
      TextGrid sideBySide = sideBySide();
      if (sideBySide.width() <= width) {
        return sideBySide;
      }
    }
    return below();
  }

  private boolean byRate() {
    return summary.key().ofScenario().filter(ScenarioKey.RATE::equals).isPresent();
  }

  private TextGrid sideBySide() {
    boolean open = summary.tests().stream().allMatch(TestRow::open);
    List<Column<TestRow>> names = names(test -> test);
    List<Column<TestRow>> first = new ArrayList<>();
    List<Column<TestRow>> second = new ArrayList<>();
    boolean base = true;
    for (String value : summary.values()) {
      String head = Wrap.shorten(value, VALUE_WIDTH);
      first.add(Column.figure(head, test -> first(test, value, open)));
      second.add(Column.figure(head, test -> second(test, value)));
      if (!base) {
        // at a rate the latency is what changes
        (open ? second : first)
            .add(Column.figure("change", test -> open == test.open() ? change(test, value) : ""));
      }
      base = false;
    }
    List<Column<TestRow>> all = Stream.of(names, first, second).flatMap(List::stream).toList();
    TextGrid grid = grid(all);
    String by = " by " + summary.key().label().replace('_', ' ');
    grid.addHeads(
        List.of(
            new TextGrid.Head("", names.size()),
            new TextGrid.Head((open ? "median (ms)" : "requests/s") + by, first.size()),
            new TextGrid.Head(latencyHead(), second.size())));
    write(grid, all, summary.tests());
    return grid;
  }

  private String latencyHead() {
    return summary.latencyName().replace(" latency", "") + " (ms)";
  }

  private String first(TestRow test, String value, boolean open) {
    return test.of(value)
        .map(
            figures ->
                !figures.usable()
                    ? Tint.BAD.of(figures.runs() == 0 ? "no data" : "invalid", colours)
                    : known(
                        open ? Amounts.ms(figures.medianMs()) : Amounts.number(figures.perSec())))
        .orElse("-");
  }

  private static String second(TestRow test, String value) {
    return test.of(value)
        .filter(Figures::usable)
        .map(figures -> known(Amounts.ms(figures.latencyMs())))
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
  }

  private TextGrid below() {
    List<Line> lines =
        summary.tests().stream()
            .flatMap(
                test ->
                    test.figures().stream()
                        .flatMap(
                            one ->
                                one.phases().isEmpty() || test.part()
                                    ? Stream.of(one)
                                    : one.phases().stream())
                        .map(one -> new Line(test, one)))
            .toList();
    List<Column<Line>> columns = names(Line::test);
    boolean phases =
        lines.stream().anyMatch(line -> !line.test().figures().contains(line.figures()));
    if (summary.compares() || phases) {
      String head = summary.compares() ? summary.key().label().replace('_', ' ') : "phase";
      columns.add(
          Column.figure(
              head,
              line -> line.test().part() && !summary.compares() ? "" : line.figures().value()));
    }
    columns.add(
        Column.figure("requests/s", line -> known(Amounts.number(line.figures().perSec()))));
    if (lines.stream().anyMatch(line -> Double.isFinite(line.figures().perSecErrorPct()))) {
      columns.add(Column.figure("\u00b1", line -> Amounts.error(line.figures().perSecErrorPct())));
    }
    if (lines.stream().anyMatch(line -> Double.isFinite(line.figures().medianMs()))) {
      columns.add(
          Column.figure("median (ms)", line -> known(Amounts.ms(line.figures().medianMs()))));
    }
    columns.add(
        Column.figure(latencyHead(), line -> known(Amounts.ms(line.figures().latencyMs()))));
    if (lines.stream().anyMatch(Line::rare)) {
      columns.add(Column.figure("max (ms)", line -> known(Amounts.ms(line.figures().longestMs()))));
    }
    if (summary.compares() && !byRate()) {
      columns.add(Column.figure("change", line -> text(line.test().telling(line.figures()))));
    }
    if (lines.stream().anyMatch(line -> !line.figures().usable())) {
      columns.add(
          Column.text("", line -> Tint.BAD.of(Tint.plain(line.figures().problem()), colours)));
    }
    TextGrid grid = grid(columns);
    write(grid, columns, lines);
    return grid;
  }

  /** What names a test; what is the same in the line above is not repeated. */
  private <T> List<Column<T>> names(Function<T, TestRow> test) {
    List<Column<T>> columns = new ArrayList<>();
    columns.add(
        Column.text(
            "",
            line ->
                (test.apply(line).part() ? PART : "") + Tint.plain(test.apply(line).operation())));
    if (any(row -> !row.target().isEmpty())) {
      columns.add(Column.text("target", line -> Tint.plain(test.apply(line).target())));
    }
    boolean clients =
        summary.tests().stream().allMatch(row -> row.load().matches("\\d+ clients?|"));
    // each phase says its rate, and those of a mix would take a third of the line
    boolean phasedMix =
        !summary.compares()
            && any(TestRow::part)
            && !any(row -> row.figures().stream().anyMatch(one -> one.phases().isEmpty()));
    if (!phasedMix && any(row -> !row.load().isEmpty())) {
      columns.add(
          Column.figure(
              clients ? CLIENTS.strip() : "load",
              line -> {
                String load = test.apply(line).load();
                return clients ? load.replaceFirst(" clients?", "") : load;
              }));
    }
    if (any(row -> !row.details().isEmpty())) {
      columns.add(Column.text("", line -> Tint.plain(test.apply(line).details())));
    }
    return columns;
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

  private static <T> void write(TextGrid grid, List<Column<T>> columns, List<T> lines) {
    grid.addCells(columns.stream().map(Column::head).toList());
    String operation = "";
    for (T line : lines) {
      List<String> cells =
          new ArrayList<>(columns.stream().map(c -> c.cell().apply(line)).toList());
      String own = cells.get(0);
      if (own.equals(operation)) {
        cells.set(0, "");
      }
      operation = own;
      grid.addCells(cells);
    }
  }
}
