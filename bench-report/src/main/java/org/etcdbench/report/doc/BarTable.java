package org.etcdbench.report.doc;

import java.util.List;

/**
 * Tests drawn as bars on a common scale.
 *
 * @param key the heading of the compared values, such as "members"; empty if there is only one
 * @param figure the heading of the bars
 * @param besides the heading of the last column
 * @param compares whether it has a column of changes
 */
public record BarTable(
    String title, String key, String figure, String besides, boolean compares, List<Entry> tests) {
  /** The bars of one test, the baseline first. */
  public record Entry(String name, List<Line> lines) {}

  /**
   * The figures for one compared value.
   *
   * @param bar an {@code svg} element; empty if the figure is unknown or unusable
   * @param figure may be empty; without a bar, it is struck out
   * @param missing why there is no bar; shown only in its place
   */
  public record Line(
      String value, String bar, String figure, String missing, Table.Cell change, String besides) {}
}
