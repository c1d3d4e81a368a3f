package org.etcdbench.cli.help;

import java.util.List;

/**
 * A table under a heading.
 *
 * @param notes paragraphs below the table
 */
public record HelpSection(String title, List<Row> rows, List<String> notes) {
  /** A word that the user types or sees, with its explanation. */
  public record Row(String term, String text) {}

  public HelpSection {
    rows = List.copyOf(rows);
    notes = List.copyOf(notes);
  }

  static HelpSection of(String title, List<Row> rows) {
    return new HelpSection(title, rows, List.of());
  }

  /** Returns one section, or none if there are no rows. */
  public static List<HelpSection> unlessEmpty(String title, List<Row> rows) {
    return rows.isEmpty() ? List.of() : List.of(of(title, rows));
  }
}
