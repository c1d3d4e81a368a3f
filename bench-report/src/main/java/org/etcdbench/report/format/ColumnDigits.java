package org.etcdbench.report.format;

import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.etcdbench.report.digits.Decimals;
import org.etcdbench.report.digits.RatioText;
import org.etcdbench.report.metric.Measured;
import org.etcdbench.report.table.FigureColumn;

/**
 * Prints the cells of one column of figures, all with the same decimals.
 *
 * @param <L> a line of the table
 */
final class ColumnDigits<L> {
  private final ToDoubleFunction<L> value;
  private final int digits;

  private ColumnDigits(ToDoubleFunction<L> value, int digits) {
    this.value = value;
    this.digits = digits;
  }

  /** The smallest value in the column decides the number of decimals. */
  static <L> ColumnDigits<L> of(
      FigureColumn column, List<L> lines, Function<L, Measured> measured) {
    ToDoubleFunction<L> value = line -> column.value(measured.apply(line));
    double[] values = lines.stream().mapToDouble(value).toArray();
    return fixed(column.isLatency() ? Decimals.forMs(values) : Decimals.forRate(values), value);
  }

  /** So many decimals, whatever the values. */
  static <L> ColumnDigits<L> fixed(int digits, ToDoubleFunction<L> value) {
    return new ColumnDigits<>(value, digits);
  }

  String cell(L line) {
    return Decimals.format(value.applyAsDouble(line), digits);
  }

  /** The cell as a multiple of another; empty if it cannot be said. */
  String ratio(L line, L base) {
    return new RatioText(value.applyAsDouble(line) / value.applyAsDouble(base)).ratio();
  }
}
