package org.etcdbench.report.table;

import java.util.function.ToDoubleFunction;
import org.etcdbench.core.internal.Units;

/**
 * Figures of rows under each other.
 *
 * @param name short enough for a terminal
 * @param unit of the figures; empty where they have none
 * @param meaning what they are, without the unit
 * @param digits behind the point
 * @param place where the column is shown
 * @param value of a row; NaN where it has none
 */
public record RowColumn(
    String name,
    String unit,
    String meaning,
    int digits,
    Place place,
    ToDoubleFunction<Row> value) {

  /** Who shows a column. */
  public enum Place {
    /** The page alone, which has room. */
    PAGE,
    /** Everybody. */
    ALL,
    /** Everybody, and texts also as a ratio to the base. */
    COMPARED
  }

  /** The figure of a row; empty where it has none. */
  public String cell(Row row) {
    return Units.fixed(value.applyAsDouble(row), digits);
  }

  /** Whether texts show it too. */
  public boolean inTexts() {
    return place != Place.PAGE;
  }

  /** The column in words, for those who have no room for the unit above it. */
  public String legend() {
    return name + ": " + meaning + (unit.isEmpty() ? "" : ", in " + unit);
  }
}
