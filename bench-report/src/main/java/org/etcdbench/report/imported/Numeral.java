package org.etcdbench.report.imported;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A number as it is written, before it is known what its points and commas mean.
 *
 * @param digits with at least one digit, and with points and commas
 * @param exponent of ten that it is times, as of {@code 1.5e3}
 * @param unit what stands behind it; may be empty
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

  /** Groups of three, or as in India of two before the last three. */
  private static final String GROUPS = "\\d{1,3}(?:S\\d{2,3})*S\\d{3}";

  /** What a sign among the digits must be, or can be. */
  enum Form {
    /** There is none. */
    WHOLE,
    /** The point is the decimal sign, if there is one: {@code 46.9}, {@code 1,234.5}. */
    POINT,
    /** The comma is it: {@code 46,9}, {@code 1.234,5}. */
    COMMA,
    /** {@code 1.234} can be either. */
    POINT_OR_THOUSANDS,
    /** {@code 1,234} can be either. */
    COMMA_OR_THOUSANDS
  }

  /** The number that a text begins with, and what is behind it; empty if it begins with none. */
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
    // the last of two signs is the decimal one; one that stands there twice is not
    boolean pointIsDecimal = (both || !several) == last;
    return pointIsDecimal ? Form.POINT : Form.COMMA;
  }

  /**
   * The number.
   *
   * @param decimal the decimal sign; the other one parts thousands
   * @throws IllegalArgumentException if the signs stand where neither can
   */
  BigDecimal value(char decimal) {
    String other = decimal == '.' ? "," : "\\.";
    String sign = decimal == '.' ? "\\." : ",";
    String form = "(?:\\d*|" + GROUPS.replace("S", other) + ")(?:" + sign + "\\d*)?";
    if (!digits.matches(form)) {
      throw new IllegalArgumentException(
          "must be a number with valid decimal and thousands separators, like 31.9 or 10,000, got:"
              + " '"
              + digits
              + "'");
    }
    String plain = digits.replaceAll(other, "").replace(decimal, '.');
    return new BigDecimal(plain.endsWith(".") ? plain + "0" : plain).scaleByPowerOfTen(exponent);
  }
}
