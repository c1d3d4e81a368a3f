package org.etcdbench.report.imported;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds unrecognized columns that distinguish rows with identical keys. */
final class LabelColumns {
  private LabelColumns() {}

  /** A table row and its parsed form. */
  record Labeled(TextTable.Row row, RowDraft draft) {}

  /**
   * Sets the rows' variants from the label columns and returns those columns' indexes; empty if
   * labels are unnecessary or do not make the rows distinct.
   */
  static List<Integer> take(List<Column> columns, List<String> headings, List<Labeled> rows)
      throws ImportException {
    if (distinct(rows, List.of(), RowDraft::identity)) {
      return List.of();
    }
    List<Integer> candidates =
        IntStream.range(0, columns.size()).filter(i -> isLabel(columns, rows, i)).boxed().toList();
    // TableVariants adds versions and remarks where the labels alone do not suffice
    List<Integer> chosen =
        choose(candidates, rows, RowDraft::identity)
            .or(
                () ->
                    choose(
                        candidates,
                        rows,
                        row -> List.of(row.identity(), row.statedVersion(), row.remarks())))
            .orElse(List.of());
    for (Labeled one : rows) {
      for (int column : chosen) {
        label(one, column, headings.get(column));
      }
    }
    return chosen;
  }

  /** The fewest of the candidates that make the rows distinct: none, one or all. */
  private static Optional<List<Integer>> choose(
      List<Integer> candidates, List<Labeled> rows, Function<RowDraft, Object> identity) {
    return Stream.of(
            Stream.of(List.<Integer>of()), candidates.stream().map(List::of), Stream.of(candidates))
        .flatMap(choices -> choices)
        .filter(some -> distinct(rows, some, identity))
        .findFirst();
  }

  private static void label(Labeled one, int column, String heading) throws ImportException {
    String cell = text(one, column);
    try {
      if (!cell.isEmpty()) {
        one.draft()
            .scenario()
            .addVariant(Numeral.of(cell).isPresent() ? (heading + " " + cell).strip() : cell);
      }
    } catch (IllegalArgumentException e) {
      throw new ImportException(
          one.draft().source() + ", column '" + heading + "'", String.valueOf(e.getMessage()));
    }
  }

  /** Numeric columns after the first measurement are not labels but other data, such as CPU use. */
  private static boolean isLabel(List<Column> columns, List<Labeled> rows, int column) {
    return columns.get(column) == Column.Plain.UNREAD
        && (columns.subList(0, column).stream().noneMatch(Column.Figure.class::isInstance)
            || rows.stream().allMatch(one -> Numeral.of(text(one, column)).isEmpty()));
  }

  private static boolean distinct(
      List<Labeled> rows, List<Integer> labels, Function<RowDraft, Object> identity) {
    return rows.stream()
            .map(
                one ->
                    List.of(
                        identity.apply(one.draft()),
                        labels.stream().map(column -> text(one, column)).toList()))
            .distinct()
            .count()
        == rows.size();
  }

  private static String text(Labeled one, int column) {
    return one.row().cells().get(column).replaceAll("[*`]", "").strip();
  }
}
