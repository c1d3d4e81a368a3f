package org.etcdbench.imports;

import java.util.List;

/**
 * How the columns of one table were read.
 *
 * @param place the file and line of the header row
 * @param ignored the headings of the columns that have values but no role
 * @param ignoredRows the number of rows that the user excluded, or that hold a total
 */
public record TableReading(String place, List<Role> roles, List<String> ignored, int ignoredRows) {
  public TableReading {
    roles = List.copyOf(roles);
    ignored = List.copyOf(ignored);
  }

  /**
   * The role of a column.
   *
   * @param name the meaning that gives a heading this role
   */
  public record Role(String heading, String name) {}
}
