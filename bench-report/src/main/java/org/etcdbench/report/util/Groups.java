package org.etcdbench.report.util;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Groups items by key, in order of first appearance. */
public final class Groups {
  private Groups() {}

  public static <T, K> Map<K, List<T>> by(List<T> items, Function<T, K> key) {
    return items.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  /** Whether the items have several values. */
  public static <T> boolean differ(List<T> items, Function<T, ?> value) {
    if (items.isEmpty()) {
      return false;
    }
    Object first = value.apply(items.get(0));
    return !items.stream().map(value).allMatch(first::equals);
  }

  /** Converts each label and its items to one value. */
  public static <T, R> List<R> map(
      List<T> items, Function<T, String> label, BiFunction<String, List<T>, R> group) {
    return by(items, label).entrySet().stream()
        .map(one -> group.apply(one.getKey(), one.getValue()))
        .toList();
  }
}
