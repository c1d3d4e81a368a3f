package org.etcdbench.report.imported;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.etcdbench.report.internal.Groups;

/**
 * Rewrites a table that has columns for each variant, as in {@code | Stock (req/s) | Tuned (req/s)
 * |}, into one with a row for each.
 */
final class VariantColumns {
  /** The heading of the added column, which holds the labels of the former ones. */
  static final String HEADING = "column heading";

  /** Each row is repeated for every variant, so their number bounds the size of the result. */
  private static final int MAX_VARIANTS = 50;

  private final TextTable table;

  /** The label of each column with figures, by index. */
  private final Map<Integer, String> labels = new LinkedHashMap<>();

  /** The figure of each column whose heading names it, by index. */
  private final Map<Integer, LabeledFigure> named = new HashMap<>();

  /** The heading of each figure in the new table. */
  private final Map<Column, String> figures = new LinkedHashMap<>();

  private VariantColumns(TextTable table) {
    this.table = table;
  }

  /**
   * Returns the rewritten table; empty if the table has ordinary columns of figures, or no
   * variants.
   *
   * @throws ImportException if a row has too few or too many cells
   */
  static Optional<TextTable> of(String file, TextTable table, Notes notes) throws ImportException {
    if (table.headings().stream().anyMatch(VariantColumns::isPlainFigure)) {
      return Optional.empty();
    }
    VariantColumns columns = new VariantColumns(table);
    if (!columns.findInHeadings() && !columns.findInCells()) {
      return Optional.empty();
    }
    List<String> variants = columns.labels.values().stream().distinct().toList();
    String place = file + ", line " + table.headingLine();
    if (variants.size() > MAX_VARIANTS) {
      throw new ImportException(
          place,
          "a table may have columns for at most " + MAX_VARIANTS + " variants; use a row for each");
    }
    for (TextTable.Row row : table.rows()) {
      table.checkCells(file, row);
    }
    if (variants.size() > 1) {
      notes.warn(
          place
              + ": the columns for '"
              + String.join("', '", variants)
              + "' are read as separate tests");
    }
    return Optional.of(columns.rewritten(variants));
  }

  /** Whether the cells form a header row that names a figure for several variants. */
  static boolean inHeadings(List<String> cells) {
    return cells.size() > 1
        && new VariantColumns(new TextTable(List.of(), 1, cells, List.of(), ',')).findInHeadings();
  }

  /** The article in {@code QPS (A)} is a label. */
  private static boolean isPlainFigure(String heading) {
    return Headings.of(heading) instanceof Column.Figure && !heading.matches(".*\\bA\\b.*");
  }

  /** A single labeled column could measure anything, so two labels must share a figure. */
  private boolean findInHeadings() {
    for (int i = 0; i < table.headings().size(); i++) {
      int column = i;
      String heading = table.headings().get(i);
      if (Headings.of(heading) == Column.Plain.UNREAD
          || Headings.of(heading) instanceof Column.Figure) {
        LabeledFigure.inHeading(heading).ifPresent(figure -> named.put(column, figure));
      }
    }
    Set<String> variants =
        Groups.by(List.copyOf(named.values()), LabeledFigure::column).values().stream()
            .filter(
                alike ->
                    alike.stream().map(LabeledFigure::rest).distinct().count() == alike.size()
                        && alike.size() > 1)
            .flatMap(alike -> alike.stream().map(LabeledFigure::rest))
            .collect(Collectors.toSet());
    named.values().removeIf(figure -> !variants.contains(figure.rest()));
    new TreeMap<>(named)
        .forEach(
            (column, figure) -> {
              labels.put(column, figure.rest());
              figures.putIfAbsent(figure.column(), figure.heading().strip());
            });
    return !named.isEmpty();
  }

  private boolean findInCells() {
    for (int i = 0; i < table.headings().size(); i++) {
      List<List<LabeledFigure>> cells =
          table.column(i).stream()
              .filter(cell -> !CellText.isEmpty(cell))
              .map(LabeledFigure::inCell)
              .toList();
      String heading = table.headings().get(i);
      if (Headings.of(heading) == Column.Plain.UNREAD
          && !LabeledFigure.isOtherQuantity(heading)
          && !cells.isEmpty()
          && cells.stream().noneMatch(List::isEmpty)) {
        labels.put(i, heading.replaceAll("[*`]", "").strip());
        cells.stream()
            .flatMap(List::stream)
            .forEach(figure -> figures.putIfAbsent(figure.column(), figure.heading()));
      }
    }
    return !labels.isEmpty() && Set.copyOf(labels.values()).size() == labels.size();
  }

  private TextTable rewritten(List<String> variants) {
    boolean versions =
        variants.stream().allMatch(RowCells::isVersion)
            && table.headings().stream()
                .noneMatch(one -> Headings.of(one) == Column.Plain.ETCD_VERSION);
    List<String> headings =
        cells(table.headings(), List.copyOf(figures.values()), HEADING, "etcd version", versions);
    List<TextTable.Row> rows = new ArrayList<>();
    for (TextTable.Row row : table.rows()) {
      for (String variant : variants) {
        List<String> own = figures(row, variant);
        if (!own.stream().allMatch(CellText::isEmpty)) {
          // the heading of a lone column, such as Result, names no variant
          rows.add(
              new TextTable.Row(
                  row.line(),
                  cells(row.cells(), own, variants.size() > 1 ? variant : "", variant, versions)));
        }
      }
    }
    return new TextTable(table.above(), table.headingLine(), headings, rows, table.separator());
  }

  private List<String> figures(TextTable.Row row, String variant) {
    Map<Column, String> cells = new HashMap<>();
    labels.forEach(
        (column, label) -> {
          if (label.equals(variant)) {
            String cell = row.cells().get(column);
            LabeledFigure heading = named.get(column);
            if (heading == null) {
              LabeledFigure.inCell(cell)
                  .forEach(figure -> cells.put(figure.column(), figure.rest()));
            } else {
              cells.put(heading.column(), cell);
            }
          }
        });
    return figures.keySet().stream().map(figure -> cells.getOrDefault(figure, "")).toList();
  }

  /** Puts the figures where the first of them was, because their position marks label columns. */
  private List<String> cells(
      List<String> old, List<String> own, String label, String version, boolean versions) {
    int first = labels.keySet().iterator().next();
    List<String> cells = new ArrayList<>();
    for (int i = 0; i < old.size(); i++) {
      if (i == first) {
        cells.addAll(own);
      } else if (!labels.containsKey(i)) {
        cells.add(old.get(i));
      }
    }
    cells.add(label);
    if (versions) {
      cells.add(version);
    }
    return cells;
  }
}
