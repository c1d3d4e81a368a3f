package org.etcdbench.imports;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.etcdbench.core.util.Units;

/** Distinguishes outputs that have equal keys, by the settings or titles in which they differ. */
final class OutputVariants {
  /** Settings and titles together must fit the limit of a variant. */
  private static final int MAX_CHARS = 45;

  private OutputVariants() {}

  /** Adds variants to rows that have an origin, until only repetitions have equal keys. */
  static void add(List<RowDraft> rows) {
    List<RowDraft> outputs = rows.stream().filter(row -> row.origin().isPresent()).toList();
    for (List<RowDraft> alike : groups(outputs, row -> row.scenario().known())) {
      label(alike, row -> origin(row).settings(), settings(alike), "command");
      for (List<RowDraft> same : groups(alike, row -> origin(row).settings())) {
        // a copy of an output is not another test, whatever its file is called
        if (!Repetitions.hasCopies(same)) {
          label(same, row -> origin(row).titles(), titles(same), "section");
        }
      }
    }
  }

  private static Origin origin(RowDraft row) {
    return row.origin().orElseThrow();
  }

  /** Groups rows by a property, in the order of their first occurrence. */
  static Collection<List<RowDraft>> groups(List<RowDraft> rows, Function<RowDraft, ?> property) {
    Map<Object, List<RowDraft>> groups = new LinkedHashMap<>();
    rows.forEach(
        row -> groups.computeIfAbsent(property.apply(row), any -> new ArrayList<>()).add(row));
    return groups.values();
  }

  /** Labels the groups that differ in a property. They are numbered if their texts are unusable. */
  static void label(
      List<RowDraft> rows,
      Function<RowDraft, ?> property,
      Function<RowDraft, String> text,
      String noun) {
    List<List<RowDraft>> groups = List.copyOf(groups(rows, property));
    List<String> texts = groups.stream().map(group -> text.apply(group.get(0))).toList();
    boolean usable =
        texts.stream().distinct().count() == texts.size()
            && texts.stream().allMatch(one -> one.length() <= MAX_CHARS);
    for (int i = 0; groups.size() > 1 && i < groups.size(); i++) {
      String label = usable ? texts.get(i) : noun + " " + (i + 1);
      if (!label.isEmpty()) {
        groups.get(i).forEach(row -> row.label(label));
      }
    }
  }

  private static Function<RowDraft, String> titles(List<RowDraft> rows) {
    List<Integer> levels = differing(rows.stream().map(row -> origin(row).titles()).toList());
    return row ->
        levels.stream()
            .filter(row::mayQuote)
            .map(level -> origin(row).titles().getOrDefault(level, ""))
            .filter(title -> !title.isEmpty())
            .collect(Collectors.joining(", "));
  }

  private static Function<RowDraft, String> settings(List<RowDraft> rows) {
    List<String> names = differing(rows.stream().map(row -> origin(row).settings()).toList());
    List<String> endpoints =
        rows.stream()
            .map(row -> origin(row).settings().getOrDefault(Origin.ENDPOINTS, ""))
            .distinct()
            .toList();
    boolean byCount =
        endpoints.stream().noneMatch(list -> list.isEmpty() || list.contains("$"))
            && endpoints.stream().map(OutputVariants::count).distinct().count() == endpoints.size();
    return row ->
        names.stream()
            .filter(origin(row).settings()::containsKey)
            .map(
                name -> {
                  String value = origin(row).settings().getOrDefault(name, "");
                  return byCount && name.equals(Origin.ENDPOINTS)
                      ? count(value)
                      : (name + " " + value).strip();
                })
            .collect(Collectors.joining(", "));
  }

  private static String count(String endpoints) {
    return Units.count(Splitter.on(',').splitToStream(endpoints).count(), "endpoint");
  }

  /** The keys whose values are not the same in all maps, in order. */
  static <K extends Comparable<K>> List<K> differing(List<Map<K, String>> maps) {
    Map<K, String> first = maps.get(0);
    TreeSet<K> keys = new TreeSet<>();
    for (Map<K, String> map : maps) {
      for (Map<K, String> side : List.of(first, map)) {
        side.keySet().stream()
            .filter(key -> !Objects.equals(first.get(key), map.get(key)))
            .forEach(keys::add);
      }
    }
    return List.copyOf(keys);
  }
}
