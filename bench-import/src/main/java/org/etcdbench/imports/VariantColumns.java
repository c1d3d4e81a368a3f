package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.report.util.Groups;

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
  private final Meanings meanings;

  /** The label of each column with figures, by index. */
  private final Map<Integer, String> labels = new LinkedHashMap<>();

  /** The figure of each column whose heading names it, by index. */
  private final Map<Integer, LabeledFigure> named = new HashMap<>();

  /** The heading of each figure in the new table. */
  private final Map<Column, String> figures = new LinkedHashMap<>();

  private VariantColumns(TextTable table, Meanings meanings) {
    this.table = table;
    this.meanings = meanings;
  }

  /**
   * Returns the rewritten table; empty if the table has ordinary columns of figures, or no
   * variants.
   *
   * @throws ImportException if a row has too few or too many cells
   */
  static Optional<TextTable> of(String file, TextTable table, Meanings meanings, Notes notes)
      throws ImportException {
    String place = file + ", line " + table.headingLine();
    VariantColumns columns = new VariantColumns(table, meanings);
    Map<Integer, LabeledFigure> given = columns.labeledByUser();
    List<String> plain =
        IntStream.range(0, table.headings().size())
            .filter(column -> !given.containsKey(column))
            .mapToObj(table.headings()::get)
            .filter(columns::isPlainFigure)
            .toList();
    if (!plain.isEmpty() && !given.isEmpty()) {
      throw new ImportException(
          new Place(place, plain.get(0)).text(),
          "other figures belong to variants, so this one needs a variant too, as in old:qps",
          plain.stream().map(Notes::heading).toList());
    }
    if (!plain.isEmpty() || (!columns.findInHeadings(given) && !columns.findInCells())) {
      return Optional.empty();
    }
    given.keySet().forEach(column -> notes.applied(table.headings().get(column)));
    List<String> variants = columns.labels.values().stream().distinct().toList();
    if (variants.size() > MAX_VARIANTS) {
      throw new ImportException(
          place,
          "a table may have columns for at most " + MAX_VARIANTS + " variants; use a row for each");
    }
    for (TextTable.Row row : table.rows()) {
      table.checkCells(file, row);
    }
    if (variants.size() > 1 && !areRuns(variants)) {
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
        && new VariantColumns(new TextTable(List.of(), 1, cells, List.of(), ','), Meanings.NONE)
            .findInHeadings(Map.of());
  }

  /** The article in {@code QPS (A)} is a label. */
  private boolean isPlainFigure(String heading) {
    return meanings.column(heading) instanceof Column.Figure
        && (meanings.has(heading) || !heading.matches(".*\\bA\\b.*"));
  }

  private static boolean areRuns(List<String> labels) {
    return labels.stream().allMatch(RunNumbers::isLabel);
  }

  /** The user can name the variant of a column, or give several columns the same figure. */
  private Map<Integer, LabeledFigure> labeledByUser() {
    List<String> headings = table.headings();
    Map<Column, Long> counts =
        headings.stream()
            .flatMap(heading -> meanings.role(heading).stream())
            .collect(Collectors.groupingBy(role -> role, Collectors.counting()));
    Map<Integer, LabeledFigure> given = new HashMap<>();
    for (int i = 0; i < headings.size(); i++) {
      int column = i;
      String heading = headings.get(i);
      meanings
          .role(heading)
          .filter(role -> role instanceof Column.Figure && counts.getOrDefault(role, 0L) > 1)
          .map(role -> new LabeledFigure(RoleNames.of(role), CellText.lenient(heading)))
          .or(() -> meanings.labeledFigure(heading))
          .ifPresent(figure -> given.put(column, figure));
    }
    return given;
  }

  /** A single labeled column could measure anything, so two labels must share a figure. */
  private boolean findInHeadings(Map<Integer, LabeledFigure> given) {
    for (int i = 0; i < table.headings().size(); i++) {
      int column = i;
      String heading = table.headings().get(i);
      Column role = Headings.of(heading);
      if (!meanings.has(heading)
          && (role == Column.Plain.UNREAD || role instanceof Column.Figure)) {
        LabeledFigure.inHeading(heading).ifPresent(figure -> named.put(column, figure));
      }
    }
    named.putAll(given);
    Set<String> variants =
        Groups.by(List.copyOf(named.values()), LabeledFigure::column).values().stream()
            .filter(
                alike ->
                    alike.stream().map(LabeledFigure::rest).distinct().count() == alike.size()
                        && alike.size() > 1)
            .flatMap(alike -> alike.stream().map(LabeledFigure::rest))
            .collect(Collectors.toCollection(HashSet::new));
    given.values().forEach(figure -> variants.add(figure.rest()));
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
      if (meanings.column(heading) == Column.Plain.UNREAD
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
                .noneMatch(one -> meanings.column(one) == Column.Plain.ETCD_VERSION);
    List<String> headings =
        cells(
            table.headings(),
            List.copyOf(figures.values()),
            areRuns(variants) ? "run" : HEADING,
            "etcd version",
            versions);
    List<TextTable.Row> rows = new ArrayList<>();
    for (TextTable.Row row : table.rows()) {
      for (String variant : variants) {
        List<String> own = figures(row, variant);
        if (!own.stream().allMatch(CellText::isEmpty)) {
          // the heading of a lone column, such as Result, names no variant
          String label = variants.size() > 1 || !named.isEmpty() ? variant : "";
          rows.add(
              new TextTable.Row(row.line(), cells(row.cells(), own, label, variant, versions)));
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
