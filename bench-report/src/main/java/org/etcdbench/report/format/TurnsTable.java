package org.etcdbench.report.format;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Tint;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.summary.Figures;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.TestRow;

/**
 * Two variants side by side: each test's throughput and latency, and its change with an interval.
 */
record TurnsTable(Summary summary, int width, boolean colours) {
  private static final int COLUMNS = 7;
  private static final int VALUE_WIDTH = 8;
  private static final int MIN_NAME_WIDTH = 12;

  /** The table and its notes. */
  List<String> lines() {
    int nameWidth = width;
    while (grid(nameWidth).width() > width && nameWidth > MIN_NAME_WIDTH) {
      nameWidth--;
    }
    SummaryPage page = new SummaryPage(width, colours);
    page.add(grid(nameWidth).lines());
    if (summary.tests().stream().map(TestRow::open).distinct().count() > 1) {
      page.paragraph("Changes are in requests/s, or in latency for tests at a fixed rate.");
    }
    summary.marks().forEach(mark -> page.paragraph(mark.footnote()));
    return page.lines();
  }

  private TextGrid grid(int nameWidth) {
    TextGrid grid = new TextGrid(COLUMNS, Set.of(0));
    grid.addHeads(
        List.of(
            new TextGrid.Head("", 1),
            new TextGrid.Head("requests/s", 2),
            new TextGrid.Head(summary.latencyName().replace(" latency", "") + " (ms)", 2),
            new TextGrid.Head(changed(), 2)));
    String base = Wrap.shorten(Tint.plain(summary.values().get(0)), VALUE_WIDTH);
    String other = Wrap.shorten(Tint.plain(summary.values().get(1)), VALUE_WIDTH);
    grid.addCells(List.of("", base, other, base, other, "change", "95% interval"));
    summary.tests().stream()
        .collect(
            Collectors.groupingBy(TurnsTable::heading, LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (heading, tests) -> {
              Wrap.at(heading, width).forEach(grid::addText);
              tests.forEach(test -> add(test, nameWidth, grid));
            });
    return grid;
  }

  private String changed() {
    if (summary.tests().stream().allMatch(TestRow::open)) {
      return summary.latencyName();
    }
    return summary.tests().stream().noneMatch(TestRow::open) ? "requests/s" : "";
  }

  private static String heading(TestRow test) {
    return joined(test.operation(), test.details());
  }

  private static String joined(String first, String second) {
    return Tint.plain(
        Stream.of(first, second).filter(part -> !part.isEmpty()).collect(Collectors.joining(", ")));
  }

  private void add(TestRow test, int nameWidth, TextGrid grid) {
    List<String> name =
        Wrap.at(
            (joined(test.target(), test.load()) + " " + Mark.symbols(test.marks())).strip(),
            nameWidth);
    List<String> cells = new ArrayList<>(List.of("  " + name.get(0)));
    summary.values().forEach(value -> cells.add(rate(test, value)));
    summary.values().forEach(value -> cells.add(latency(test, value)));
    Change change = test.of(summary.values().get(1)).map(test::telling).orElse(Change.NONE);
    cells.add(text(change));
    cells.add(
        test.figures().stream().allMatch(Figures::usable) ? change.interval() : "not compared");
    grid.addCells(cells);
    name.stream().skip(1).forEach(rest -> grid.addText("    " + rest));
  }

  private String rate(TestRow test, String value) {
    return test.of(value)
        .map(figures -> figures.usable() ? test.rateText(figures) : Tint.BAD.of("invalid", colours))
        .orElse("-");
  }

  private static String latency(TestRow test, String value) {
    return test.of(value)
        .filter(Figures::usable)
        .map(test::latencyText)
        .filter(text -> !text.isEmpty())
        .orElse("-");
  }

  private String text(Change change) {
    return switch (change.kind()) {
      case BETTER -> Tint.GOOD.of(change.text(), colours);
      case WORSE -> Tint.BAD.of(change.text(), colours);
      case SAME, UNCLEAR, PRELIMINARY -> Units.change(change.ratio());
      case UNKNOWN -> "-";
    };
  }
}
