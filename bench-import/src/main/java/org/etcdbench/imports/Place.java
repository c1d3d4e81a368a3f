package org.etcdbench.imports;

/**
 * The location of a cell.
 *
 * @param row the file and line
 */
record Place(String row, String heading) {
  /** The location as messages give it. */
  String text() {
    return row + ", column '" + heading + "'";
  }
}
