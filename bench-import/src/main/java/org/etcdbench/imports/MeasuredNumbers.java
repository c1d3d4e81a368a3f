package org.etcdbench.imports;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Distinguishes measured numbers from settings. People choose round numbers and powers of two,
 * whereas a measurement has many digits.
 */
final class MeasuredNumbers {
  /** Headings under which fewer digits suffice, since they seldom stand above a version. */
  private static final Pattern QUANTITY =
      Pattern.compile(
          ".*(?:(?<![a-z])(?:total|time|secs?|seconds|duration|elapsed|took|std\\w*|usage|used|rss)(?![a-z])|耗时|用时|时长|%).*");

  /** Headings that stand above both the size of a resource and its use. */
  private static final Pattern RESOURCE =
      Pattern.compile("(?<![a-z])(?:cpu|mem|ram|util|iops|temp)|内存");

  /** Headings of numbers that are names, and so are neither round nor measured. */
  private static final Pattern IDENTIFIER =
      Pattern.compile(
          "(?<![a-z])(?:version|release|build|commit|pr|kernel|go|java|jdk|os|id|host|port|seed)(?![a-z])|版本");

  /**
   * Settings differ by a larger factor, since their effect would otherwise be lost in the noise.
   */
  private static final double NOISE_FACTOR = 1.2;

  /** People choose any count up to this one. */
  private static final int MAX_SMALL_COUNT = 12;

  /** Allows for a rounded throughput. */
  private static final double DURATION_TOLERANCE = 0.01;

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

  /**
   * Whether short numbers vary from row to row as measurements do, such as 71, 74, 72.
   *
   * @param ofRuns whether the rows are numbered as runs
   */
  static boolean scatter(String heading, List<String> cells, boolean ofRuns) {
    String words = CellText.heading(heading);
    List<BigDecimal> numbers = cells.stream().flatMap(cell -> number(cell).stream()).toList();
    long units = cells.stream().map(cell -> Numeral.of(cell).map(Numeral::unit)).distinct().count();
    if (numbers.size() < cells.size() || units != 1 || IDENTIFIER.matcher(words).find()) {
      return false;
    }
    List<BigDecimal> distinct = numbers.stream().distinct().toList();
    boolean ofUse = RESOURCE.matcher(words).find() || QUANTITY.matcher(words).matches();
    boolean inBlocks =
        2 * steps(numbers).filter(step -> step.signum() != 0).count() < numbers.size();
    long usual = distinct.stream().filter(MeasuredNumbers::isUsualSetting).count();
    if (ofUse
        && Collections.max(distinct).doubleValue()
            < NOISE_FACTOR * Collections.min(distinct).doubleValue()) {
      return !inBlocks || usual < distinct.size();
    }
    return (ofRuns || ofUse)
        && !inBlocks
        && 2 * usual < distinct.size()
        && steps(distinct).distinct().count() > 1;
  }

  private static Stream<BigDecimal> steps(List<BigDecimal> numbers) {
    return IntStream.range(1, numbers.size())
        .mapToObj(i -> numbers.get(i).subtract(numbers.get(i - 1)).stripTrailingZeros());
  }

  /** Stricter than {@link #isRound}: 8, 25, 48 and 1.5 are usual, but 71 and 3.4 are not. */
  private static boolean isUsualSetting(BigDecimal number) {
    BigInteger digits = number.stripTrailingZeros().unscaledValue();
    BigInteger oddFactor = digits.shiftRight(Math.max(0, digits.getLowestSetBit()));
    return digits.doubleValue() <= MAX_SMALL_COUNT
        || digits.doubleValue() % 5 == 0
        || oddFactor.doubleValue() <= 3;
  }

  /** Whether a cell is the time that its row's requests took, in seconds or milliseconds. */
  static boolean isDuration(String heading, String cell, FiguresDraft figures) {
    BigDecimal number = number(cell).orElse(null);
    Double seconds = figures.seconds().orElse(null);
    // a test of fixed duration measures its requests instead
    if (number == null
        || seconds == null
        || (figures.plannedRequests().isEmpty() && isUsualSetting(number))) {
      return false;
    }
    // under another heading, a small count may equal the rounded time by chance
    boolean rounded =
        !isUsualSetting(number)
            || number.scale() > 0
            || QUANTITY.matcher(CellText.heading(heading)).matches();
    double rounding = rounded ? number.ulp().doubleValue() / 2 : 0;
    return DoubleStream.of(seconds, seconds * 1000)
        .anyMatch(
            time -> Math.abs(number.doubleValue() - time) <= rounding + DURATION_TOLERANCE * time);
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
