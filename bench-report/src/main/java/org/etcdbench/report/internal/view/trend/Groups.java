package org.etcdbench.report.internal.view.trend;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.etcdbench.report.internal.doc.Table;

/** Groups items by label, in order of first appearance. */
final class Groups {
  private Groups() {}

  static <T, R> List<R> map(
      List<T> items, Function<T, String> label, BiFunction<String, List<T>, R> group) {
    Map<String, List<T>> groups =
        items.stream()
            .collect(Collectors.groupingBy(label, LinkedHashMap::new, Collectors.toList()));
    return groups.entrySet().stream()
        .map(one -> group.apply(one.getKey(), one.getValue()))
        .toList();
  }

  static <T> List<Table.Body> bodies(
      List<T> items, Function<T, String> label, Function<T, Table.Line> line) {
    return map(
        items, label, (name, rows) -> new Table.Body(name, rows.stream().map(line).toList()));
  }
}
