package org.etcdbench.imports;

/**
 * A heading or a cell whose meaning the user can supply.
 *
 * @param text one line without control characters, which matches the word in the table
 */
public record UnknownWord(String text, Kind kind) {
  /** Where the word stands, which decides the meanings that it can have. */
  public enum Kind {
    HEADING,
    CELL
  }
}
