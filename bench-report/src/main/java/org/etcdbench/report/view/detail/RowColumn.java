package org.etcdbench.report.view.detail;

import java.util.function.ToDoubleFunction;
import org.etcdbench.core.util.Units;

/**
 * A numeric column of a table of rows.
 *
 * @param name a heading short enough for a terminal
 * @param unit empty if the values have no unit
 * @param meaning the explanation for the legend, without the unit
 * @param digits the number of decimal places
 * @param place the formats that show the column
 * @param value extracts a row's value; NaN if there is none
 */
record RowColumn(
    String name,
    String unit,
    String meaning,
    int digits,
    Place place,
    ToDoubleFunction<Row> value) {

  /** The formats that show a column. */
  enum Place {
    /** Only the HTML page, which has more room. */
    PAGE,
    /** All formats. */
    ALL,
    /** All formats, together with the ratio to the baseline. */
    COMPARED
  }

  /** The figure of a row; empty where it has none. */
  String cell(Row row) {
    return Units.fixed(value.applyAsDouble(row), digits);
  }

  /** Whether text formats show the column. */
  boolean inTexts() {
    return place != Place.PAGE;
  }
}
