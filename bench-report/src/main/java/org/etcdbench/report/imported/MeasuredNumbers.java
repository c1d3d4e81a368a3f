package org.etcdbench.report.imported;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Distinguishes measured numbers from settings. People choose round numbers and powers of two,
 * whereas a measurement has many digits.
 */
final class MeasuredNumbers {
  /** Headings under which fewer digits suffice, since they seldom stand above a version. */
  private static final Pattern QUANTITY =
      Pattern.compile(
          ".*(?:(?<![a-z])(?:total|time|duration|elapsed|took|std\\w*|usage|used|rss)(?![a-z])|耗时|用时|时长|%).*");

  /** As in 250 or 1.5. */
  private static final int ROUND_DIGITS = 2;

  /** As in the version 1.21. */
  private static final int VERSION_DIGITS = 3;

  /** Fractions such as 0.125 and 0.03125 result from halving a setting. */
  private static final BigDecimal HALVINGS = BigDecimal.valueOf(128);

  private MeasuredNumbers() {}

  /** Whether the cells of a column are measurements, which must not become variants. */
  static boolean in(String heading, List<String> cells) {
    List<BigDecimal> numbers =
        cells.stream().distinct().flatMap(cell -> number(cell).stream()).toList();
    if (numbers.size() < cells.stream().distinct().count()) {
      return false;
    }
    boolean quantity = QUANTITY.matcher(CellText.heading(heading)).matches();
    // versions such as 20.04 and 22.04 share their fraction
    long precise =
        numbers.stream()
            .filter(number -> !isRound(number))
            .filter(
                number -> quantity || (number.scale() > 0 && number.precision() > VERSION_DIGITS))
            .map(number -> quantity ? number : number.remainder(BigDecimal.ONE))
            .distinct()
            .count();
    return 2 * precise > numbers.size();
  }

  /** Whether a person is likely to have chosen this number. */
  static boolean isRound(BigDecimal number) {
    BigDecimal plain = number.stripTrailingZeros();
    BigDecimal halved = plain.multiply(HALVINGS).stripTrailingZeros();
    return plain.precision() <= ROUND_DIGITS
        || (halved.scale() <= 0 && (plain.scale() > 0 || halved.toBigInteger().bitCount() == 1));
  }

  private static Optional<BigDecimal> number(String cell) {
    try {
      return Numeral.of(cell)
          .map(numeral -> numeral.value(numeral.form() == Numeral.Form.COMMA ? ',' : '.'));
    } catch (IllegalArgumentException e) {
      // a version or an address has several points
      return Optional.empty();
    }
  }
}
