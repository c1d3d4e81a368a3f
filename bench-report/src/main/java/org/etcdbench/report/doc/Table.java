package org.etcdbench.report.doc;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.PlainTable;

/** A table whose rows may be grouped. The caption and the note may be empty. */
public record Table(String caption, String note, List<Head> heads, List<Body> bodies)
    implements Block {
  /**
   * A column heading.
   *
   * @param help explains the column in the legend; may be empty
   * @param group a heading that adjacent columns share; may be empty
   * @param optional whether a terminal summary may drop the column if it is too wide
   */
  public record Head(String text, String help, boolean numeric, String group, boolean optional) {
    public static Head text(String text) {
      return new Head(text, "", false, "", false);
    }

    public static Head figures(String text) {
      return figures(text, "");
    }

    public static Head figures(String text, String help) {
      return new Head(text, help, true, "", false);
    }

    public Head under(String shared) {
      return new Head(text, help, numeric, shared, optional);
    }

    public Head asOptional() {
      return new Head(text, help, numeric, group, true);
    }

    /** The heading with its group, for formats that have one row of headings. */
    public String fullText() {
      return group.isEmpty() || text.isEmpty() ? group + text : group + ": " + text;
    }
  }

  /** A group of rows. The label may be empty. */
  public record Body(String label, List<Line> lines) {}

  /**
   * A row, with a cell for each column.
   *
   * @param comparing whether it compares the rows above it
   */
  public record Line(boolean comparing, List<Cell> cells) {
    public static Line of(List<String> cells) {
      return new Line(false, cells.stream().map(Cell::of).toList());
    }

    public static Line of(String name, String... cells) {
      return of(Stream.concat(Stream.of(name), Stream.of(cells)).toList());
    }
  }

  /**
   * A cell.
   *
   * @param below a second line, such as an interval; may be empty
   */
  public record Cell(String text, String below, Tone tone) {
    public static final Cell EMPTY = of("");

    public static Cell of(String text) {
      return new Cell(text, "", Tone.NEUTRAL);
    }
  }

  public static Table of(PlainTable table) {
    return of(table.title(), table.note(), table.headings(), table.textColumns(), table.rows());
  }

  /** A table whose first {@code textColumns} hold text, and the others figures. */
  public static Table of(
      String caption,
      String note,
      List<String> headings,
      int textColumns,
      List<List<String>> rows) {
    List<Head> heads =
        IntStream.range(0, headings.size())
            .mapToObj(i -> new Head(headings.get(i), "", i >= textColumns, "", false))
            .toList();
    return plain(caption, note, heads, rows.stream().map(Line::of).toList());
  }

  public static List<Block> all(List<PlainTable> tables) {
    return tables.stream().<Block>map(Table::of).toList();
  }

  /** Groups rows by label, in order of first appearance. */
  public static <T> List<Body> bodies(
      List<T> rows, Function<T, String> label, Function<T, Line> line) {
    return Groups.map(rows, label, (name, own) -> new Body(name, own.stream().map(line).toList()));
  }

  /** A table without groups. */
  public static Table plain(String caption, String note, List<Head> heads, List<Line> lines) {
    return new Table(caption, note, heads, List.of(new Body("", lines)));
  }

  /** The note, followed by the explanations of the columns. */
  public String legend() {
    String helps =
        heads.stream()
            .filter(head -> !head.help().isEmpty())
            .map(head -> head.text() + ": " + head.help())
            .distinct()
            .collect(Collectors.joining("; "));
    return helps.isEmpty() ? note : (note + " " + helps + ".").strip();
  }
}
