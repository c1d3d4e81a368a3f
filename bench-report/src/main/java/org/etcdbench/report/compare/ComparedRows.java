package org.etcdbench.report.compare;

import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The rows of all groups of a comparison. */
public final class ComparedRows {
  private ComparedRows() {}

  public static Stream<Comparison.Row> of(Comparison comparison) {
    return comparison.groups().stream().flatMap(group -> group.rows().stream());
  }

  /** Returns a copy in which each row is replaced. */
  static Comparison map(Comparison comparison, UnaryOperator<Comparison.Row> change) {
    return new Comparison(
        comparison.key(),
        comparison.values(),
        comparison.groups().stream()
            .map(
                group ->
                    new Comparison.Group(group.label(), group.rows().stream().map(change).toList()))
            .toList());
  }
}
