package org.etcdbench.imports;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.ByteSizes;
import org.etcdbench.imports.NumberSeparators.Kind;

/**
 * Parses the numbers in one table, and throws {@link IllegalArgumentException} for invalid ones.
 * Its only state is the table's inferred decimal separator.
 */
final class Cells {
  /** Nanoseconds by the names of a unit. The micro sign becomes a Greek letter when normalized. */
  private static final Map<String, Double> NS_BY_NAMES =
      Map.of(
          "ns|nsecs?|nanos|nano-?seconds?|纳秒", 1.0,
          "[u\u03bc]s|[u\u03bc]secs?|micros|micro-?seconds?|微秒", 1e3,
          "ms|msecs?|millis|milli-?sec(?:ond)?s?|毫秒", 1e6,
          "s|secs?|seconds?|秒", 1e9);

  /** Matches every name of a time unit, in lower case. */
  static final String TIME_UNIT =
      NS_BY_NAMES.keySet().stream().sorted().collect(Collectors.joining("|"));

  private static final Map<Pattern, Double> TIME_UNITS =
      NS_BY_NAMES.entrySet().stream()
          .collect(Collectors.toMap(unit -> Pattern.compile(unit.getKey()), Map.Entry::getValue));

  /** Powers of ten by suffix, including the Chinese ten thousand (万 or w). */
  private static final Map<String, Integer> ZEROS =
      Map.of("", 0, "k", 3, "thousand", 3, "千", 3, "w", 4, "万", 4, "m", 6, "million", 6, "百万", 6);

  private static final Pattern SCALE =
      Pattern.compile("(?<scale>thousand|million|k|千|w|万|m|百万|)\\s*(?<rest>.*)");

  private static final Pattern PER_SECOND =
      Pattern.compile(
          "qps|tps|rps|ops|(?:ops?|operations?|req(?:uest)?s?|quer(?:y|ies)|txns?|transactions?|writes?|puts?|reads?|次|1)?\\s*(?:/|per)\\s*"
              + "(?:s|sec|second|秒)|");

  private static final Pattern COUNTED =
      Pattern.compile(
          "(?:个|台|次|条)?\\s*(?:-?(?:etcd )?(?:members?|nodes?|servers?|clients?|conn(?:ection)?s?|"
              + "req(?:uest)?s?|keys?|threads?)|节点|成员|客户端|连接|请求|)");

  private static final Pattern BYTES = Pattern.compile("(?i)bytes?|字节|b");

  private static final Pattern BYTES_IN_WORDS =
      Pattern.compile("(?i)(k(?=i)|m(?=e)|g(?=i))[ie]bibytes?$");

  private final NumberSeparators separators;

  Cells(NumberSeparators separators) {
    this.separators = separators;
  }

  /** Returns the length of a named time unit in nanoseconds. */
  static Optional<Double> timeUnit(String name) {
    String plain = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    String lower = plain.toLowerCase(Locale.ROOT);
    return TIME_UNITS.entrySet().stream()
        .filter(unit -> unit.getKey().matcher(lower).matches())
        .map(Map.Entry::getValue)
        .findFirst();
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
    return Long.toString(
        ByteSizes.parse(
            BYTES_IN_WORDS
                .matcher(text)
                .replaceFirst(unit -> unit.group(1).toUpperCase(Locale.ROOT) + "iB")));
  }

  /** Normalizes a rate to plain decimal notation. */
  String decimal(String text) {
    return BigDecimal.valueOf(perSec(text, 0).value()).stripTrailingZeros().toPlainString();
  }

  /** Uses a cell as evidence of the table's decimal separator. */
  void learn(String text, Kind kind) {
    Numeral.of(text).ifPresent(numeral -> separators.learn(numeral, kind));
  }
}
