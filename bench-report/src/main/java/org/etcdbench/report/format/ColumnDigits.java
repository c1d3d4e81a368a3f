package org.etcdbench.report.format;

import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.digits.Decimals;
import org.etcdbench.report.digits.RatioText;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.table.FigureColumn;

/**
 * Prints the cells of one column of figures, all with the same decimals.
 *
 * @param <L> a line of the table
 */
record ColumnDigits<L>(int digits, ToDoubleFunction<L> value) {
  /** The smallest value in the column decides the number of decimals. */
  static <L> ColumnDigits<L> of(
      FigureColumn column, List<L> lines, Function<L, Measured> measured) {
    ToDoubleFunction<L> value = line -> column.value(measured.apply(line));
    double[] values = lines.stream().mapToDouble(value).toArray();
    int digits = column.isLatency() ? Decimals.forMs(values) : Decimals.forRate(values);
    return new ColumnDigits<>(digits, value);
  }

  String cell(L line) {
    return Units.fixed(value.applyAsDouble(line), digits);
  }

  /** The cell as a multiple of another; empty if it cannot be said. */
  String ratio(L line, L base) {
    return new RatioText(value.applyAsDouble(line) / value.applyAsDouble(base)).ratio();
  }
}
