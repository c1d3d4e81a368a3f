package org.etcdbench.report.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.report.doc.Table;

/**
 * Fits a table into a terminal. It wraps the headings, then drops optional columns from the right,
 * then wraps text cells. A table that is still too wide is split, and each part repeats the leading
 * text columns.
 */
final class TerminalTable {
  private static final int MIN_TEXT_WIDTH = 16;
  private static final String GAP = "  ";

  private final Table table;
  private final int width;
  private final boolean colors;

  /** For each column, its longest cell or word of its heading. */
  private final int[] cellWidths;

  TerminalTable(Table table, int width, boolean colors) {
    this.table = table;
    this.width = width;
    this.colors = colors;
    this.cellWidths = IntStream.range(0, table.heads().size()).map(this::cellWidth).toArray();
  }

  /** The lines of each part of the table. Empty columns are omitted. */
  List<List<String>> parts(boolean mayDropColumns) {
    List<Integer> columns = new ArrayList<>(IntStream.range(0, cellWidths.length).boxed().toList());
    columns.removeIf(column -> column > 0 && cells(column).allMatch(String::isEmpty));
    for (int column = cellWidths.length - 1; mayDropColumns && column > 0; column--) {
      Table.Head head = head(column);
      if (head.optional() && totalWidth(columns, width) > width) {
        // columns with the same heading are dropped together
        columns.removeIf(other -> head(other).equals(head));
      }
    }
    int leadingText = (int) columns.stream().takeWhile(column -> !head(column).numeric()).count();
    int keys = Math.max(1, Math.min(leadingText, columns.size() - 1));
    List<List<String>> parts = new ArrayList<>();
    do {
      int end = columns.size();
      while (end > keys + 1 && totalWidth(columns.subList(0, end), MIN_TEXT_WIDTH) > width) {
        end--;
      }
      end = groupBoundary(columns, keys, end);
      parts.add(fit(columns.subList(0, end)).lines());
      columns.subList(keys, end).clear();
    } while (columns.size() > keys);
    return parts;
  }

  /**
   * Moves a split to the start of the column group that it would divide, unless that is the first.
   */
  private int groupBoundary(List<Integer> columns, int keys, int end) {
    String group = end < columns.size() ? head(columns.get(end)).group() : "";
    int start = end;
    while (!group.isEmpty() && start > keys && head(columns.get(start - 1)).group().equals(group)) {
      start--;
    }
    return start > keys ? start : end;
  }

  private TextGrid fit(List<Integer> columns) {
    int textWidth = width;
    while (textWidth > MIN_TEXT_WIDTH && totalWidth(columns, textWidth) > width) {
      textWidth--;
    }
    TextGrid grid = grid(columns, textWidth, false);
    return grid.width() <= width ? grid : grid(columns, textWidth, true);
  }

  private TextGrid grid(List<Integer> columns, int textWidth, boolean wrapHeadings) {
    TextGrid grid = headings(columns, textWidth, wrapHeadings);
    for (Table.Body body : table.bodies()) {
      if (!body.label().isEmpty()) {
        Wrap.at(Tint.plain(body.label()), width)
            .forEach(line -> grid.addText(Tint.STRONG.of(line, colors)));
      }
      for (Table.Line row : body.lines()) {
        addRow(
            grid,
            columns.stream()
                .map(column -> lines(row.cells().get(column), columnWidth(column, textWidth)))
                .toList(),
            false);
      }
    }
    return grid;
  }

  private TextGrid headings(List<Integer> columns, int textWidth, boolean wrap) {
    Set<Integer> left =
        columns.stream()
            .filter(column -> !head(column).numeric())
            .map(columns::indexOf)
            .collect(Collectors.toSet());
    TextGrid grid = new TextGrid(columns.size(), left);
    List<TextGrid.Head> groups = groups(columns);
    if (groups.stream().anyMatch(group -> !group.text().isEmpty())) {
      grid.addHeads(groups);
    }
    addRow(
        grid,
        columns.stream()
            .map(column -> heading(column, wrap ? columnWidth(column, textWidth) : width))
            .toList(),
        true);
    return grid;
  }

  private List<TextGrid.Head> groups(List<Integer> columns) {
    List<TextGrid.Head> groups = new ArrayList<>();
    for (int column : columns) {
      String group = Tint.plain(head(column).group());
      int last = groups.size() - 1;
      int span =
          last >= 0 && groups.get(last).text().equals(group) ? groups.remove(last).columns() : 0;
      groups.add(new TextGrid.Head(group, span + 1));
    }
    return groups;
  }

  private static void addRow(TextGrid grid, List<List<String>> cells, boolean alignBottom) {
    int height = cells.stream().mapToInt(List::size).max().orElse(0);
    for (int line = 0; line < height; line++) {
      List<String> texts = new ArrayList<>();
      for (List<String> cell : cells) {
        int index = alignBottom ? line - height + cell.size() : line;
        texts.add(index >= 0 && index < cell.size() ? cell.get(index) : "");
      }
      grid.addCells(texts);
    }
  }

  private List<String> lines(Table.Cell cell, int limit) {
    List<String> lines = new ArrayList<>();
    for (String text :
        cell.below().isEmpty() ? List.of(cell.text()) : List.of(cell.text(), cell.below())) {
      String indent = "";
      for (String part :
          Wrap.at(Tint.plain(text), text.length() <= limit ? limit : limit - GAP.length())) {
        lines.add(indent + TerminalWriter.tint(cell.tone()).of(part, colors));
        indent = GAP;
      }
    }
    return lines;
  }

  /** The width with wrapped headings, if no text column is wider than {@code textWidth}. */
  private int totalWidth(List<Integer> columns, int textWidth) {
    TextGrid grid = headings(columns, textWidth, true);
    grid.addCells(
        columns.stream().map(column -> " ".repeat(columnWidth(column, textWidth))).toList());
    return grid.width();
  }

  private int columnWidth(int column, int textWidth) {
    return head(column).numeric() ? cellWidths[column] : Math.min(cellWidths[column], textWidth);
  }

  private Stream<String> cells(int column) {
    return table.bodies().stream()
        .flatMap(body -> body.lines().stream())
        .map(row -> row.cells().get(column))
        .flatMap(cell -> Stream.of(cell.text(), cell.below()));
  }

  private int cellWidth(int column) {
    return Stream.concat(cells(column), heading(column, 1).stream())
        .mapToInt(String::length)
        .max()
        .orElse(0);
  }

  private List<String> heading(int column, int limit) {
    return Wrap.at(Tint.plain(head(column).text()), limit);
  }

  private Table.Head head(int column) {
    return table.heads().get(column);
  }
}
