package org.etcdbench.report.write;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Builds a GitHub Markdown table from plain-text cells. Not thread-safe. */
final class MarkdownTable {
  private final List<Column> columns;
  private final List<Row> rows = new ArrayList<>();

  /** Creates a table with at least one column. */
  MarkdownTable(List<Column> columns) {
    if (columns.isEmpty()) {
      throw new IllegalArgumentException("columns must not be empty");
    }
    this.columns = List.copyOf(columns);
  }

  /** A column with a plain-text header. */
  record Column(String header, Align align) {
    public Column {
      Objects.requireNonNull(header, "header is null");
      Objects.requireNonNull(align, "align is null");
    }
  }

  /** The alignment of a column. */
  enum Align {
    LEFT(":--"),
    RIGHT("--:");

    private final String rule;

    Align(String rule) {
      this.rule = rule;
    }
  }

  /** The font style of a row: plain, italic or bold. */
  enum Style {
    PLAIN(""),
    EMPHASIZED("*"),
    STRONG("**");

    private final String mark;

    Style(String mark) {
      this.mark = mark;
    }
  }

  private record Row(Style style, List<String> cells) {}

  void add(Style style, List<String> cells) {
    if (cells.size() != columns.size()) {
      throw new IllegalArgumentException(
          "a row must have " + columns.size() + " cells, got: " + cells.size());
    }
    rows.add(new Row(style, List.copyOf(cells)));
  }

  void write(Appendable out) throws IOException {
    writeLine(columns.stream().map(column -> Markdown.escape(column.header())).toList(), out);
    writeLine(columns.stream().map(column -> column.align().rule).toList(), out);
    for (Row row : rows) {
      writeLine(row.cells().stream().map(cell -> styled(row.style(), cell)).toList(), out);
    }
  }

  private static String styled(Style style, String cell) {
    String escaped = Markdown.escape(cell);
    return escaped.isEmpty() ? "" : style.mark + escaped + style.mark;
  }

  private static void writeLine(List<String> cells, Appendable out) throws IOException {
    out.append(
        cells.stream().map(cell -> " " + cell + " ").collect(Collectors.joining("|", "|", "|")));
    out.append('\n');
  }
}
