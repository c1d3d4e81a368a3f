package org.etcdbench.imports;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.util.Groups;

/**
 * Distinguishes rows of tables that have equal keys, by their remarks, etcd versions, commands,
 * titles or requests. Whatever is needed for one row is given to all rows of its table, so that a
 * variant means the same for every test.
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
    add(rows, row -> origin(row).titles(), Map.Entry::getValue, RowDraft::mayQuote, "section");
    addRequests(rows);
  }

  /** A test of fixed duration measures its requests, so a table must have only round counts. */
  private static void addRequests(List<RowDraft> rows) {
    List<RowDraft> planned =
        OutputVariants.groups(rows, row -> origin(row).table()).stream()
            .filter(
                table ->
                    table.stream().allMatch(row -> row.figures().plannedRequests().isPresent()))
            .flatMap(List::stream)
            .toList();
    add(
        planned,
        row -> Map.of(0, Units.count(row.figures().plannedRequests().orElseThrow(), "request")),
        Map.Entry::getValue,
        "length");
  }

  /** Rows with equal cells are not other tests, whatever their titles or files are called. */
  private static boolean isCopy(List<RowDraft> alike) {
    Collection<List<RowDraft>> tables = OutputVariants.groups(alike, row -> origin(row).table());
    // a table may have several runs of a test
    Stream<?> contents =
        tables.size() > 1
            ? tables.stream().map(runs -> runs.stream().map(TableVariants::cells).toList())
            : alike.stream().map(TableVariants::cells);
    return contents.distinct().count() == 1;
  }

  private static Object cells(RowDraft row) {
    return List.of(row.figures().values(), row.remarks(), row.statedVersion());
  }

  private static TableOrigin origin(RowDraft row) {
    return row.tableOrigin().orElseThrow();
  }

  private static <K extends Comparable<K>> void add(
      List<RowDraft> rows,
      Function<RowDraft, Map<K, String>> property,
      Function<Map.Entry<K, String>, String> words,
      String noun) {
    add(rows, property, words, (row, key) -> true, noun);
  }

  private static <K extends Comparable<K>> void add(
      List<RowDraft> rows,
      Function<RowDraft, Map<K, String>> property,
      Function<Map.Entry<K, String>, String> words,
      BiPredicate<RowDraft, K> quotable,
      String noun) {
    if (!Groups.differ(rows, property)) {
      return;
    }
    Set<K> differing = new HashSet<>();
    Set<String> tables = new HashSet<>();
    for (List<RowDraft> alike : OutputVariants.groups(rows, RowDraft::identity)) {
      List<K> keys = OutputVariants.differing(alike.stream().map(property).toList());
      if (!keys.isEmpty() && !isCopy(alike)) {
        differing.addAll(keys);
        alike.forEach(row -> tables.add(origin(row).table()));
      }
    }
    Function<RowDraft, Stream<Map.Entry<K, String>>> own =
        row ->
            new TreeMap<>(property.apply(row))
                .entrySet().stream().filter(one -> differing.contains(one.getKey()));
    OutputVariants.label(
        rows.stream().filter(row -> tables.contains(origin(row).table())).toList(),
        row -> texts(own.apply(row).map(words)),
        row ->
            String.join(
                ", ",
                texts(own.apply(row).filter(one -> quotable.test(row, one.getKey())).map(words))),
        noun);
  }

  private static List<String> texts(Stream<String> parts) {
    return parts.filter(text -> !text.isEmpty()).toList();
  }
}
