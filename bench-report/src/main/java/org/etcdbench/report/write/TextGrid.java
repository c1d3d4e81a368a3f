package org.etcdbench.report.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Aligns cells in columns, with optional free text between rows and headings that span columns. Not
 * thread-safe.
 */
public final class TextGrid {
  private static final String GAP = "  ";

  private final int columns;
  private final Set<Integer> left;
  private final List<Line> lines = new ArrayList<>();

  /** Creates a grid whose columns are right-aligned, except the zero-based {@code left}. */
  public TextGrid(int columns, Set<Integer> left) {
    this.columns = columns;
    this.left = Set.copyOf(left);
  }

  private sealed interface Line {}

  private record Cells(List<String> cells) implements Line {}

  private record Heads(List<Head> heads) implements Line {}

  private record Text(String text) implements Line {}

  /** A heading that spans one or more columns. Its text may be empty. */
  public record Head(String text, int columns) {}

  public void addCells(List<String> cells) {
    if (cells.size() != columns) {
      throw new IllegalArgumentException(
          "number of cells must be " + columns + ", got: " + cells.size());
    }
    lines.add(new Cells(List.copyOf(cells)));
  }

  /** Adds a line of headings, which together must span all columns. */
  public void addHeads(List<Head> heads) {
    int above = heads.stream().mapToInt(Head::columns).sum();
    if (above != columns) {
      throw new IllegalArgumentException(
          "headings must span " + columns + " columns, got: " + above);
    }
    lines.add(new Heads(List.copyOf(heads)));
  }

  /** Adds a line of free text that does not affect column widths. */
  public void addText(String text) {
    lines.add(new Text(text));
  }

  /** The width of the grid in characters, ignoring free text. */
  public int width() {
    return IntStream.of(widths()).sum() + GAP.length() * (columns - 1);
  }

  /** The lines of the grid, without line ends. */
  public List<String> lines() {
    int[] widths = widths();
    return lines.stream().map(line -> text(line, widths).stripTrailing()).toList();
  }

  private String text(Line line, int[] widths) {
    if (line instanceof Cells cells) {
      return join(cells.cells(), widths);
    }
    return line instanceof Heads heads ? join(heads, widths) : ((Text) line).text();
  }

  private String join(List<String> cells, int[] widths) {
    List<String> padded = new ArrayList<>();
    for (int column = 0; column < columns; column++) {
      String cell = cells.get(column);
      String blanks = " ".repeat(widths[column] - Tint.width(cell));
      padded.add(left.contains(column) ? cell + blanks : blanks + cell);
    }
    return String.join(GAP, padded);
  }

  /** Centres each heading over its columns. */
  private static String join(Heads heads, int[] widths) {
    List<String> padded = new ArrayList<>();
    int column = 0;
    for (Head head : heads.heads()) {
      int free = span(widths, column, head.columns()) - head.text().length();
      int before = (free + 1) / 2;
      padded.add(" ".repeat(before) + head.text() + " ".repeat(free - before));
      column += head.columns();
    }
    return String.join(GAP, padded);
  }

  private static int span(int[] widths, int from, int columns) {
    return IntStream.range(from, from + columns).map(column -> widths[column]).sum()
        + GAP.length() * (columns - 1);
  }

  private int[] widths() {
    int[] widths = new int[columns];
    for (Line line : lines) {
      if (line instanceof Cells cells) {
        for (int column = 0; column < columns; column++) {
          widths[column] = Math.max(widths[column], Tint.width(cells.cells().get(column)));
        }
      }
    }
    for (Line line : lines) {
      if (line instanceof Heads heads) {
        widen(widths, heads);
      }
    }
    return widths;
  }

  /** Widens the first column under each heading that does not fit. */
  private static void widen(int[] widths, Heads heads) {
    int column = 0;
    for (Head head : heads.heads()) {
      int missing = head.text().length() - span(widths, column, head.columns());
      widths[column] += Math.max(0, missing);
      column += head.columns();
    }
  }
}
