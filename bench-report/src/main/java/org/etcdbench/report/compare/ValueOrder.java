package org.etcdbench.report.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Quantities;
import org.etcdbench.core.scenario.ScenarioKey;

/** The order in which values of a key are shown. */
final class ValueOrder {
  /** One number, or two as in a load or in a range of rates. */
  private static final Pattern NUMBERS =
      Pattern.compile(
          "(?:(?<first>\\d{1,18}(?:\\.\\d+)?)(?:/|\\.\\.))?(?<last>\\d{1,18}(?:\\.\\d+)?)");

  private final List<String> values;
  private final Map<String, Integer> positions = new HashMap<>();

  /** Takes each value once, the base first. */
  ValueOrder(List<String> values) {
    this.values = List.copyOf(values);
    values.forEach(value -> positions.put(value, positions.size()));
  }

  List<String> values() {
    return values;
  }

  /** Sorts numeric values of a scenario key ascending; other values keep their order. */
  static ValueOrder of(ComparedKey key, List<String> values) {
    List<String> distinct = values.stream().distinct().toList();
    if (key.ofScenario().equals(Optional.of(ScenarioKey.DB_SIZE))) {
      return new ValueOrder(
          distinct.stream()
              .sorted(Comparator.comparingLong(size -> Quantities.bytes(size).orElse(0)))
              .toList());
    }
    boolean numbers =
        key.ofScenario().isPresent()
            && distinct.stream().allMatch(value -> NUMBERS.matcher(value).matches());
    return new ValueOrder(numbers ? ascending(distinct) : distinct);
  }

  private static List<String> ascending(List<String> numbers) {
    return numbers.stream()
        .sorted(
            Comparator.<String>comparingDouble(value -> number(value, "last"))
                .thenComparingDouble(value -> number(value, "first")))
        .toList();
  }

  /** The number in the named regex group, or 0 if the group is absent. */
  private static double number(String value, String group) {
    Matcher matcher = NUMBERS.matcher(value);
    String number = matcher.matches() ? matcher.group(group) : null;
    return number == null ? 0 : Double.parseDouble(number);
  }

  /** Sorts rows by the position of their values in this order. */
  <T> List<T> sort(List<T> rows, Function<T, String> value) {
    return rows.stream()
        .sorted(Comparator.comparingInt(row -> positions.getOrDefault(value.apply(row), -1)))
        .toList();
  }

  /** Returns a copy with {@code base}, one of the values, moved to the front. */
  ValueOrder withFirst(String base) {
    List<String> order = new ArrayList<>(values);
    order.remove(base);
    order.add(0, base);
    return new ValueOrder(order);
  }
}
