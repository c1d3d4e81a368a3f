package org.etcdbench.report.format;

import java.util.function.Function;
import org.etcdbench.report.table.Pair;
import org.etcdbench.report.table.Row;
import org.etcdbench.report.table.RowColumn;

/**
 * A column of a table of rows, as text.
 *
 * @param header above it
 * @param cell of a row
 * @param ratio of a row to the base
 * @param interval of that ratio, which stands below it; empty where there is none
 */
record Column(
    String header,
    Function<Row, String> cell,
    Function<Pair, String> ratio,
    Function<Pair, String> interval) {

  /** A column of figures, with the ratios of what stands there if these are to be shown. */
  static Column of(RowColumn column) {
    ColumnDigits<Row> digits = new ColumnDigits<>(column.digits(), column.value());
    return new Column(
        column.name(),
        digits::cell,
        column.place() == RowColumn.Place.COMPARED
            ? pair -> digits.ratio(pair.other(), pair.base())
            : pair -> "",
        pair -> "");
  }

  /** A column whose cells stand for themselves. */
  static Column plain(String header, Function<Row, String> cell) {
    return new Column(header, cell, pair -> "", pair -> "");
  }
}
