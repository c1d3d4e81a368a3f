package org.etcdbench.report.imported;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.ByteSizes;
import org.etcdbench.report.imported.NumberSeparators.Kind;

/**
 * Parses the numbers in one table, and throws {@link IllegalArgumentException} for invalid ones.
 * Its only state is the table's inferred decimal separator.
 */
final class Cells {
  private static final Map<String, Double> TIME_UNITS =
      Map.ofEntries(
          Map.entry("ns", 1.0),
          Map.entry("nanoseconds", 1.0),
          Map.entry("纳秒", 1.0),
          Map.entry("us", 1e3),
          Map.entry("usec", 1e3),
          // the micro sign becomes the Greek letter when it is normalized
          Map.entry("\u03bcs", 1e3),
          Map.entry("microseconds", 1e3),
          Map.entry("微秒", 1e3),
          Map.entry("ms", 1e6),
          Map.entry("msec", 1e6),
          Map.entry("msecs", 1e6),
          Map.entry("millis", 1e6),
          Map.entry("milliseconds", 1e6),
          Map.entry("毫秒", 1e6),
          Map.entry("s", 1e9),
          Map.entry("sec", 1e9),
          Map.entry("secs", 1e9),
          Map.entry("seconds", 1e9),
          Map.entry("秒", 1e9));

  /** Powers of ten by suffix, including the Chinese ten thousand (万 or w). */
  private static final Map<String, Integer> ZEROS =
      Map.of("", 0, "k", 3, "千", 3, "w", 4, "万", 4, "m", 6, "百万", 6);

  private static final Pattern SCALE = Pattern.compile("(?<scale>k|千|w|万|m|百万|)\\s*(?<rest>.*)");

  private static final Pattern PER_SECOND =
      Pattern.compile(
          "qps|tps|rps|ops|(?:ops?|req(?:uest)?s?|quer(?:y|ies)|txns?|writes?|reads?|次|1)?\\s*/\\s*"
              + "(?:s|sec|second|秒)|");

  private static final Pattern COUNTED =
      Pattern.compile(
          "(?:个|台|次|条)?\\s*(?:-?(?:etcd )?(?:members?|nodes?|servers?|clients?|conn(?:ection)?s?|"
              + "req(?:uest)?s?|keys?|threads?)|节点|成员|客户端|连接|请求|)");

  private static final Pattern BYTES = Pattern.compile("(?i)bytes?|字节|b");

  private final NumberSeparators separators;

  Cells(NumberSeparators separators) {
    this.separators = separators;
  }

  /** Returns the length of a named time unit in nanoseconds. */
  static Optional<Double> timeUnit(String name) {
    String plain = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    return Optional.ofNullable(TIME_UNITS.get(plain.toLowerCase(Locale.ROOT)));
  }

  private static Numeral numeral(String text) {
    return Numeral.of(text)
        .orElseThrow(
            () -> new IllegalArgumentException("must be a number, like 31.9, got: '" + text + "'"));
  }

  /**
   * A latency as written.
   *
   * @param unitNs the unit in nanoseconds; empty if the cell has no unit
   */
  record Latency(BigDecimal number, Optional<Double> unitNs) {}

  Latency latency(String text) {
    Numeral numeral = numeral(text);
    Optional<Double> unit = timeUnit(numeral.unit());
    if (unit.isEmpty() && !numeral.unit().isEmpty()) {
      throw new IllegalArgumentException(
          "must be a latency in ns, us, ms or s, like '31.9 ms', got: '" + text + "'");
    }
    return new Latency(separators.read(numeral, Kind.LATENCY), unit);
  }

  /** Parses requests per second, scaled by the heading's power of ten, {@code zeros}. */
  Quantity perSec(String text, int zeros) {
    Numeral numeral = numeral(text);
    String unit = numeral.unit().toLowerCase(Locale.ROOT);
    var scale = SCALE.matcher(unit);
    boolean known = PER_SECOND.matcher(unit).matches();
    if (!known && !(scale.matches() && PER_SECOND.matcher(scale.group("rest")).matches())) {
      throw new IllegalArgumentException(
          "must be a number of requests per second, like 2114, got: '" + text + "'");
    }
    int more = known ? 0 : ZEROS.getOrDefault(scale.group("scale"), 0);
    return Quantity.of(separators.read(numeral, Kind.RATE).scaleByPowerOfTen(zeros + more), 1);
  }

  /** Parses an integer count. */
  long whole(String text, Kind kind) {
    Numeral numeral = numeral(text);
    String unit = numeral.unit().toLowerCase(Locale.ROOT);
    var scale = SCALE.matcher(unit);
    boolean known = COUNTED.matcher(unit).matches();
    if (!known && !(scale.matches() && COUNTED.matcher(scale.group("rest")).matches())) {
      throw new IllegalArgumentException("must be a whole number, got: '" + text + "'");
    }
    int zeros = known ? 0 : ZEROS.getOrDefault(scale.group("scale"), 0);
    BigDecimal number = separators.read(numeral, kind).scaleByPowerOfTen(zeros);
    if (number.stripTrailingZeros().scale() > 0) {
      throw new IllegalArgumentException("must be a whole number, got: '" + text + "'");
    }
    return number.longValueExact();
  }

  /** Parses a size and returns the number of bytes as a string. */
  String bytes(String text) {
    Numeral numeral = numeral(text);
    if (numeral.unit().isEmpty() || BYTES.matcher(numeral.unit()).matches()) {
      BigDecimal number = separators.read(numeral, Kind.COUNT);
      if (number.stripTrailingZeros().scale() <= 0) {
        return Long.toString(number.longValueExact());
      }
    }
    return Long.toString(ByteSizes.parse(text));
  }

  /** Normalizes a number to plain decimal notation. */
  String decimal(String text) {
    Numeral numeral = numeral(text);
    return separators.read(numeral, Kind.RATE).stripTrailingZeros().toPlainString();
  }

  /** Uses a cell as evidence of the table's decimal separator. */
  void learn(String text, Kind kind) {
    Numeral.of(text).ifPresent(numeral -> separators.learn(numeral, kind));
  }
}
