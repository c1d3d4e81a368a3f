package org.etcdbench.imports;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A number as written, before its separators are interpreted.
 *
 * @param digits at least one digit, with any points and commas
 * @param exponent the power of ten, such as 3 in {@code 1.5e3}
 * @param unit the trailing text; may be empty
 */
record Numeral(String digits, int exponent, String unit) {
  private static final Pattern THOUSANDS_APART = Pattern.compile("(?<=\\d)[ '’_](?=\\d{3}(?!\\d))");
  private static final Pattern NUMBER =
      Pattern.compile(
          "[~≈约+]?\\s*(?:(?<digits>\\d[\\d.,]*|[.,]\\d+)(?:[eE](?<exponent>[+-]?\\d{1,3})(?!\\d))?)"
              + "(?<unit>.*)");

  /** {@code 10^4}, {@code 10**4}, {@code 2.5 x 10^3}. */
  private static final Pattern POWER =
      Pattern.compile(
          "(?:(?<digits>\\d[\\d.,]*)\\s*[x×*·]\\s*)?10(?:\\^|\\*\\*)(?<exponent>[+-]?\\d{1,2})(?!\\d)"
              + "(?<unit>.*)");

  private static final Pattern ONLY_DIGITS = Pattern.compile("\\d+");
  private static final Pattern GROUP = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");

  /** Western or Indian digit grouping; S is a placeholder for the separator. */
  private static final String GROUPS = "\\d{1,3}(?:S\\d{2,3})*S\\d{3}";

  private static final Pattern WITH_POINT = withSeparators("\\.", ",");
  private static final Pattern WITH_COMMA = withSeparators(",", "\\.");

  private static Pattern withSeparators(String decimal, String thousands) {
    return Pattern.compile(
        "(?:\\d*|" + GROUPS.replace("S", thousands) + ")(?:" + decimal + "\\d*)?");
  }

  /** The decimal separator that the digits imply. */
  enum Form {
    /** No separator. */
    WHOLE,
    /** A decimal point, as in {@code 46.9} or {@code 1,234.5}. */
    POINT,
    /** A decimal comma, as in {@code 46,9} or {@code 1.234,5}. */
    COMMA,
    /** An ambiguous point, as in {@code 1.234}. */
    POINT_OR_THOUSANDS,
    /** An ambiguous comma, as in {@code 1,234}. */
    COMMA_OR_THOUSANDS
  }

  /** Splits text into a number and a unit; empty if it does not start with a number. */
  static Optional<Numeral> of(String text) {
    String joined = THOUSANDS_APART.matcher(text).replaceAll("");
    Matcher power = POWER.matcher(joined);
    if (power.matches()) {
      String digits = power.group("digits") == null ? "1" : power.group("digits");
      return Optional.of(of(digits, power.group("exponent"), power.group("unit")));
    }
    Matcher number = NUMBER.matcher(joined);
    return number.matches()
        ? Optional.of(of(number.group("digits"), number.group("exponent"), number.group("unit")))
        : Optional.empty();
  }

  private static Numeral of(String digits, String exponent, String unit) {
    return new Numeral(digits, exponent == null ? 0 : Integer.parseInt(exponent), unit.strip());
  }

  Form form() {
    if (ONLY_DIGITS.matcher(digits).matches()) {
      return Form.WHOLE;
    }
    if (GROUP.matcher(digits).matches() && exponent == 0) {
      return digits.indexOf('.') < 0 ? Form.COMMA_OR_THOUSANDS : Form.POINT_OR_THOUSANDS;
    }
    int point = digits.lastIndexOf('.');
    int comma = digits.lastIndexOf(',');
    boolean several = digits.indexOf('.') != point || digits.indexOf(',') != comma;
    boolean last = point > comma;
    boolean both = point >= 0 && comma >= 0;
    // with both separators, the last is decimal; a repeated one separates thousands
    boolean pointIsDecimal = (both || !several) == last;
    return pointIsDecimal ? Form.POINT : Form.COMMA;
  }

  /**
   * Returns the value, given the decimal separator.
   *
   * @throws IllegalArgumentException if a separator is misplaced
   */
  BigDecimal value(char decimal) {
    if (!(decimal == '.' ? WITH_POINT : WITH_COMMA).matcher(digits).matches()) {
      throw new IllegalArgumentException(
          "must be a number with valid decimal and thousands separators, like 31.9 or 10,000, got:"
              + " '"
              + digits
              + "'");
    }
    String plain = digits.replace(decimal == '.' ? "," : ".", "").replace(decimal, '.');
    return new BigDecimal(plain.endsWith(".") ? plain + "0" : plain).scaleByPowerOfTen(exponent);
  }
}
