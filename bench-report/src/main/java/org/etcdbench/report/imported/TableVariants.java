package org.etcdbench.report.imported;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Distinguishes rows of tables that have equal keys, by their remarks, etcd versions, commands or
 * titles. Whatever is needed for one row is given to all rows of its table, so that a variant means
 * the same for every test.
 */
final class TableVariants {
  private TableVariants() {}

  static void add(List<RowDraft> all) {
    List<RowDraft> rows = all.stream().filter(row -> row.tableOrigin().isPresent()).toList();
    add(rows, row -> Map.of(0, row.remarks()), Map.Entry::getValue, "remark");
    add(rows, row -> Map.of(0, row.statedVersion().orElse("")), Map.Entry::getValue, "version");
    add(
        rows,
        row -> origin(row).settings(),
        one -> (one.getKey() + " " + one.getValue()).strip(),
        "command");
    add(rows, row -> origin(row).titles(), Map.Entry::getValue, "section");
  }

  /** Rows with equal cells are not other tests, whatever their titles or files are called. */
  private static boolean isCopy(List<RowDraft> alike) {
    return alike.stream()
            .map(row -> List.of(row.figures().values(), row.remarks(), row.statedVersion()))
            .distinct()
            .count()
        == 1;
  }

  private static TableOrigin origin(RowDraft row) {
    return row.tableOrigin().orElseThrow();
  }

  private static <K extends Comparable<K>> void add(
      List<RowDraft> rows,
      Function<RowDraft, Map<K, String>> property,
      Function<Map.Entry<K, String>, String> words,
      String noun) {
    Set<K> differing = new HashSet<>();
    Set<String> tables = new HashSet<>();
    for (List<RowDraft> alike : OutputVariants.groups(rows, RowDraft::identity)) {
      List<K> keys = OutputVariants.differing(alike.stream().map(property).toList());
      if (!keys.isEmpty() && !isCopy(alike)) {
        differing.addAll(keys);
        alike.forEach(row -> tables.add(origin(row).table()));
      }
    }
    Function<RowDraft, List<String>> parts =
        row ->
            new TreeMap<>(property.apply(row))
                .entrySet().stream()
                    .filter(one -> differing.contains(one.getKey()))
                    .map(words)
                    .filter(text -> !text.isEmpty())
                    .toList();
    OutputVariants.label(
        rows.stream().filter(row -> tables.contains(origin(row).table())).toList(),
        parts,
        row -> String.join(", ", parts.apply(row)),
        noun);
  }
}
