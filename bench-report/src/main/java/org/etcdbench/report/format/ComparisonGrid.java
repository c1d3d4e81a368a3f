package org.etcdbench.report.format;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.table.Pair;
import org.etcdbench.report.table.Row;
import org.etcdbench.report.table.RowGroup;
import org.etcdbench.report.text.MarkdownTable;

/**
 * Groups of scenarios that differ in one key as a grid: what they share, the key's value, figures,
 * and a remark at the end. The values stand under each other, so that there may be any number of
 * them, and each but the base has a line of ratios.
 *
 * @param key the compared key
 * @param columns the figures
 * @param remarkHeader above the remarks
 * @param remark of a row, at least one line of text
 * @param ratioRemark of a line of ratios
 */
record ComparisonGrid(
    String key,
    List<Column> columns,
    String remarkHeader,
    Function<Row, List<String>> remark,
    Function<Pair, String> ratioRemark) {

  /** The widest that a table may be. */
  static final int MAX_WIDTH = 110;

  private static final int VALUE_WIDTH = 20;
  private static final int RATIO_LABEL_WIDTH = 36;
  private static final int RATIO_VALUE_WIDTH = 11;

  /** Labels stand beside the lines, or above them where that would be too wide. */
  TextGrid of(List<RowGroup> groups) {
    TextGrid inside = grid(groups, true);
    return inside.width() <= MAX_WIDTH ? inside : grid(groups, false);
  }

  /** Labels stand beside the first line of a group; nothing is shortened or wrapped. */
  MarkdownTable markdown(List<RowGroup> groups) {
    List<MarkdownTable.Column> headers = new ArrayList<>();
    headers.add(MarkdownTable.Column.text(""));
    headers.add(MarkdownTable.Column.figures(key));
    columns.forEach(column -> headers.add(MarkdownTable.Column.figures(column.header())));
    headers.add(MarkdownTable.Column.text(remarkHeader));
    MarkdownTable table = new MarkdownTable(headers);
    for (RowGroup group : groups) {
      String label = group.label();
      for (Row row : group.rows()) {
        String remarks = String.join(" ", remark.apply(row));
        table.add(cells(label, row.value(), column -> column.cell().apply(row), remarks));
        label = "";
      }
      for (Pair pair : group.pairs()) {
        List<String> ratios = ratios(pair);
        if (ratios.stream().filter(cell -> !cell.isEmpty()).count() > 1) {
          table.add(MarkdownTable.Style.EMPHASIZED, ratios);
        }
      }
    }
    return table;
  }

  private TextGrid grid(List<RowGroup> groups, boolean labelsInside) {
    TextGrid grid = new TextGrid(columns.size() + 3);
    grid.addCells(cells("", key, Column::header, remarkHeader));
    for (RowGroup group : groups) {
      if (!labelsInside) {
        Wrap.at(group.label(), MAX_WIDTH).forEach(grid::addText);
      }
      String label = labelsInside ? group.label() : "";
      for (Row row : group.rows()) {
        addFigures(grid, label, row);
        label = "";
      }
      addRatios(grid, group);
    }
    return grid;
  }

  private void addFigures(TextGrid grid, String label, Row row) {
    List<String> remarks = remark.apply(row);
    String shown = Wrap.shorten(row.value(), VALUE_WIDTH);
    grid.addCells(cells(label, shown, column -> column.cell().apply(row), remarks.get(0)));
    for (String further : remarks.subList(1, remarks.size())) {
      grid.addCells(cells("", "", column -> "", further));
    }
  }

  private void addRatios(TextGrid grid, RowGroup group) {
    for (Pair pair : group.pairs()) {
      grid.addCells(
          cells(
              "", ratioLabel(pair), column -> column.ratio().apply(pair), ratioRemark.apply(pair)));
      List<String> intervals = cells("", "", column -> column.interval().apply(pair), "");
      if (!intervals.stream().allMatch(String::isEmpty)) {
        grid.addCells(intervals);
      }
    }
  }

  /** Ratios with their intervals behind them. */
  private List<String> ratios(Pair pair) {
    return cells("", pair.name(), column -> ratio(column, pair), ratioRemark.apply(pair));
  }

  private static String ratio(Column column, Pair pair) {
    String interval = column.interval().apply(pair);
    return column.ratio().apply(pair) + (interval.isEmpty() ? "" : " (" + interval + ")");
  }

  private List<String> cells(
      String first, String second, Function<Column, String> figure, String last) {
    List<String> cells = new ArrayList<>(List.of(first, second));
    columns.forEach(column -> cells.add(figure.apply(column)));
    cells.add(last);
    return cells;
  }

  private static String ratioLabel(Pair pair) {
    if (pair.name().length() <= RATIO_LABEL_WIDTH) {
      return pair.name();
    }
    return Wrap.shorten(pair.other().value(), RATIO_VALUE_WIDTH)
        + " vs "
        + Wrap.shorten(pair.base().value(), RATIO_VALUE_WIDTH);
  }
}
