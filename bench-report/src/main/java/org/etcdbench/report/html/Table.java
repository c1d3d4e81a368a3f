package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.report.table.PlainTable;

/**
 * A table.
 *
 * @param caption what it shows
 * @param note what is to be known of all its figures; may be empty
 * @param heads one per column
 * @param bodies its lines, in groups
 */
record Table(String caption, String note, List<Head> heads, List<Body> bodies) {
  Table {
    heads = List.copyOf(heads);
    bodies = List.copyOf(bodies);
  }

  /**
   * The head of a column.
   *
   * @param text its name, with the unit of its figures
   * @param help what that means; empty where every reader knows it
   * @param numeric whether figures stand below it
   */
  record Head(String text, String help, boolean numeric) {
    static Head text(String text) {
      return new Head(text, "", false);
    }

    static Head figures(String text) {
      return new Head(text, "", true);
    }

    static Head figures(String text, String help) {
      return new Head(text, help, true);
    }
  }

  /** Lines that belong together; without a label if it is empty. */
  record Body(String label, List<Line> lines) {
    Body {
      lines = List.copyOf(lines);
    }
  }

  /**
   * A line.
   *
   * @param comparing whether it compares the lines above
   * @param cells as many as there are columns; the first one names the line
   */
  record Line(boolean comparing, List<Cell> cells) {
    Line {
      cells = List.copyOf(cells);
    }

    static Line of(String name, String... cells) {
      List<Cell> all = new ArrayList<>(List.of(Cell.of(name)));
      Arrays.stream(cells).map(Cell::of).forEach(all::add);
      return new Line(false, all);
    }
  }

  /**
   * A cell.
   *
   * @param below a second, smaller line; may be empty
   * @param tone how good it is
   */
  record Cell(String text, String below, Tone tone) {
    static final Cell EMPTY = of("");

    static Cell of(String text) {
      return new Cell(text, "", Tone.NEUTRAL);
    }
  }

  static Table of(PlainTable table) {
    return plain(
        table.title(),
        table.note(),
        IntStream.range(0, table.headings().size())
            .mapToObj(i -> new Head(table.headings().get(i), "", i >= table.textColumns()))
            .toList(),
        table.rows().stream()
            .map(row -> new Line(false, row.stream().map(Cell::of).toList()))
            .toList());
  }

  /** A table without groups. */
  static Table plain(String caption, String note, List<Head> heads, List<Line> lines) {
    return new Table(caption, note, heads, List.of(new Body("", lines)));
  }

  /** What stands below it: the note, and what columns mean. */
  String legend() {
    String helps =
        heads.stream()
            .filter(head -> !head.help().isEmpty())
            .map(head -> head.text() + ": " + head.help())
            .collect(Collectors.joining("; "));
    return Stream.of(note, helps.isEmpty() ? "" : helps + ".")
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(" "));
  }
}
