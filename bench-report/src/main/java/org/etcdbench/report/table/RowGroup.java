package org.etcdbench.report.table;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;

/**
 * A test: rows that differ in the compared key alone.
 *
 * @param label what they have in common, as programs read it
 * @param rows base first
 * @param pairs each other row with the base
 */
public record RowGroup(String label, List<Row> rows, List<Pair> pairs) {
  public RowGroup {
    rows = List.copyOf(rows);
    pairs = List.copyOf(pairs);
  }

  /** The groups of a comparison, all of whose differences are judged together. */
  public static List<RowGroup> of(Comparison comparison) {
    Differences differences = Differences.of(comparison);
    return comparison.groups().stream().map(group -> of(group, differences)).toList();
  }

  private static RowGroup of(Comparison.Group group, Differences differences) {
    List<Row> rows = group.rows().stream().map(Row::of).toList();
    List<Pair> pairs = new ArrayList<>();
    for (int i = 1; i < rows.size(); i++) {
      pairs.add(new Pair(rows.get(0), rows.get(i), differences.of(group.rows().get(i))));
    }
    return new RowGroup(group.label(), rows, pairs);
  }
}
