package org.etcdbench.imports;

import com.google.common.collect.Iterables;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the unrecognized columns that distinguish rows with identical keys, or number their runs.
 */
final class LabelColumns {
  /** Other traits that can distinguish rows. {@link TableVariants} adds the later ones. */
  private static final List<Function<RowDraft, Object>> IDENTITIES =
      List.of(
          RowDraft::identity,
          row -> List.of(row.identity(), row.statedVersion(), row.remarks()),
          row ->
              List.of(
                  row.identity(),
                  row.statedVersion(),
                  row.remarks(),
                  row.figures().plannedRequests()));

  private final List<Column> columns;
  private final List<String> headings;
  private final List<Labeled> rows;
  private final int firstFigure;

  /** A table row and its parsed form. */
  record Labeled(TextTable.Row row, RowDraft draft) {}

  /** The indexes of the unrecognized columns that were read as variants, and as the run. */
  record Labels(List<Integer> variants, OptionalInt run) {
    boolean contains(int column) {
      return role(column).isPresent();
    }

    Optional<Column> role(int column) {
      if (run.equals(OptionalInt.of(column))) {
        return Optional.of(Column.Plain.RUN);
      }
      return variants.contains(column) ? Optional.of(Column.VARIANT) : Optional.empty();
    }
  }

  LabelColumns(List<Column> columns, List<String> headings, List<Labeled> rows) {
    this.columns = columns;
    this.headings = headings;
    this.rows = rows;
    this.firstFigure = Iterables.indexOf(columns, Column.Figure.class::isInstance);
  }

  /** Sets the rows' variants and runs. Sets none if they are unnecessary or do not suffice. */
  Labels take() throws ImportException {
    Labels labels = choose();
    for (Labeled one : rows) {
      for (int column : labels.variants()) {
        label(one, column);
      }
      labels.run().ifPresent(column -> one.draft().run(text(one, column)));
    }
    return labels;
  }

  private Labels choose() {
    if (tests(List.of(), RowDraft::identity) == rows.size()) {
      return new Labels(List.of(), OptionalInt.empty());
    }
    if (columns.contains(Column.Plain.RUN)) {
      return new Labels(besidesRuns(columns.indexOf(Column.Plain.RUN)), OptionalInt.empty());
    }
    Optional<Integer> run =
        unread()
            .filter(column -> RunNumbers.countFrom(0, cells(column)))
            .boxed()
            .min(Comparator.comparing(this::isIndex).thenComparingLong(column -> -changes(column)));
    if (run.isPresent()) {
      List<Integer> variants = besidesRuns(run.get());
      // a column that only numbers the rows repeats no test
      boolean repeats = tests(variants, RowDraft::identity) < rows.size();
      return new Labels(variants, repeats ? OptionalInt.of(run.get()) : OptionalInt.empty());
    }
    List<Integer> candidates =
        unread().filter(column -> isLabel(column) && !scatters(column, false)).boxed().toList();
    List<Integer> variants =
        IDENTITIES.stream()
            .flatMap(identity -> fewest(candidates, identity, rows.size()).stream())
            .findFirst()
            .orElse(List.of());
    return new Labels(variants, OptionalInt.empty());
  }

  /** Whether a column numbers the rows, as those of a data frame. */
  private boolean isIndex(int column) {
    List<String> cells = cells(column);
    long lines = rows.stream().map(Labeled::row).distinct().count();
    return RunNumbers.countFrom(0, cells) && cells.stream().distinct().count() == lines;
  }

  /** Runs are the innermost loop, so their number changes more often than a setting. */
  private long changes(int column) {
    List<String> cells = cells(column);
    return IntStream.range(1, cells.size())
        .filter(i -> !cells.get(i).equals(cells.get(i - 1)))
        .count();
  }

  /** Rows are runs of one test only if they agree in every label other than their time. */
  private List<Integer> besidesRuns(int run) {
    List<Integer> labels =
        unread()
            .filter(
                column ->
                    column != run
                        && isLabel(column)
                        && !isIndex(column)
                        && !cells(column).stream().allMatch(OutputTitles::isTimestamp))
            .boxed()
            .toList();
    List<Integer> steady = labels.stream().filter(column -> !scatters(column, true)).toList();
    // a number of a run that repeats shows that one of the other columns is a setting after all
    boolean suffice =
        tests(
                Stream.concat(steady.stream(), Stream.of(run)).toList(),
                IDENTITIES.get(IDENTITIES.size() - 1))
            == rows.size();
    List<Integer> candidates = suffice ? steady : labels;
    return fewest(candidates, RowDraft::identity, tests(candidates, RowDraft::identity))
        .orElseThrow();
  }

  /** The fewest of the candidates that give this number of tests: none, one or all. */
  private Optional<List<Integer>> fewest(
      List<Integer> candidates, Function<RowDraft, Object> identity, long tests) {
    return Stream.of(
            Stream.of(List.<Integer>of()), candidates.stream().map(List::of), Stream.of(candidates))
        .flatMap(choices -> choices)
        .filter(some -> tests(some, identity) == tests)
        .findFirst();
  }

  private void label(Labeled one, int column) throws ImportException {
    String heading = headings.get(column);
    try {
      if (!text(one, column).isEmpty()) {
        one.draft().scenario().addVariant(variant(heading, text(one, column)));
      }
    } catch (IllegalArgumentException e) {
      throw new ImportException(
          new Place(one.draft().source(), heading).text(), String.valueOf(e.getMessage()));
    }
  }

  /** A number means nothing without its heading, as in {@code Disks 2}. */
  static String variant(String heading, String cell) {
    return Numeral.of(cell).isPresent() && !TranslatedTable.isPosition(heading)
        ? heading.strip() + " " + cell
        : cell;
  }

  private IntStream unread() {
    return IntStream.range(0, columns.size()).filter(i -> columns.get(i) == Column.Plain.UNREAD);
  }

  /** Numeric columns after the first measurement are not labels but other data, such as CPU use. */
  private boolean isLabel(int column) {
    String heading = headings.get(column);
    if (column > firstFigure) {
      return cells(column).stream().allMatch(cell -> Numeral.of(cell).isEmpty());
    }
    return !MeasuredNumbers.in(heading, values(column))
        && !rows.stream()
            .allMatch(
                one ->
                    MeasuredNumbers.isDuration(heading, text(one, column), one.draft().figures()));
  }

  private boolean scatters(int column, boolean ofRuns) {
    return MeasuredNumbers.scatter(headings.get(column), values(column), ofRuns);
  }

  private List<String> values(int column) {
    return cells(column).stream().filter(cell -> !CellText.isEmpty(cell)).toList();
  }

  private long tests(List<Integer> labels, Function<RowDraft, Object> identity) {
    return rows.stream()
        .map(
            one ->
                List.of(
                    identity.apply(one.draft()),
                    labels.stream().map(column -> text(one, column)).toList()))
        .distinct()
        .count();
  }

  private List<String> cells(int column) {
    return rows.stream().map(one -> text(one, column)).toList();
  }

  private static String text(Labeled one, int column) {
    return one.row().cells().get(column).replaceAll("[*`]", "").strip();
  }
}
