package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Differences;

/**
 * The rows of one test, which differ only in the compared key.
 *
 * @param label the machine-readable name of the test
 * @param rows the rows, baseline first
 * @param pairs each other row paired with the baseline
 */
public record RowGroup(String label, List<Row> rows, List<Pair> pairs) {
  public RowGroup {
    rows = List.copyOf(rows);
    pairs = List.copyOf(pairs);
  }

  /** The groups of a comparison, with differences adjusted for multiple comparisons. */
  public static List<RowGroup> of(Comparison comparison) {
    Differences differences = Differences.of(comparison);
    Differences costs = Differences.ofCosts(comparison);
    return comparison.groups().stream().map(group -> of(group, differences, costs)).toList();
  }

  private static RowGroup of(Comparison.Group group, Differences differences, Differences costs) {
    List<Row> rows = group.rows().stream().map(Row::of).toList();
    List<Pair> pairs = new ArrayList<>();
    for (int i = 1; i < rows.size(); i++) {
      Comparison.Row row = group.rows().get(i);
      pairs.add(new Pair(rows.get(0), rows.get(i), differences.of(row), costs.of(row)));
    }
    return new RowGroup(group.label(), rows, pairs);
  }
}
