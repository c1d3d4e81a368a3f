package org.etcdbench.report.imported;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.imported.Column.Subject;
import org.jspecify.annotations.Nullable;

/** Converts one table to result rows, using its headings. Not thread-safe. */
final class TableReader {
  private static final Pattern SIZE = Pattern.compile(Synonyms.NUMBER_OF_MEMBERS);

  /** The headings of a column that may describe each test, as in {@code Put 64 B}. */
  private static final Pattern TEST =
      Pattern.compile(
          "|scenarios?|tests?(?: case| name)?|cases?|benchmarks?|name|load|(?:测试)?(?:场景|用例|项目?)");

  private final String file;
  private final TextTable table;
  private final Notes notes;
  private final List<Column> columns;
  private final RowCells cells;
  private final Set<Subject> subjects = new LinkedHashSet<>();

  TableReader(String file, TextTable table, Notes notes) {
    this.file = file;
    this.table = table;
    this.notes = notes;
    this.columns = columns(table);
    this.cells = new RowCells(new Cells(new NumberSeparators(table.separator())), notes);
    columns.stream()
        .filter(Column.Figure.class::isInstance)
        .map(column -> ((Column.Figure) column).subject())
        .filter(subject -> !subject.equals(Subject.ANY))
        .forEach(subjects::add);
  }

  /** Classifies columns by heading, or else by what all of their cells say. */
  private static List<Column> columns(TextTable table) {
    Column members = new Column.Key(ScenarioKey.MEMBERS);
    Column operation = new Column.Key(ScenarioKey.OPERATION);
    List<Column> columns = new ArrayList<>(table.headings().stream().map(Headings::of).toList());
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i) != Column.Plain.UNREAD) {
        continue;
      }
      List<String> cells =
          table.column(i).stream().filter(cell -> !CellText.heading(cell).isEmpty()).toList();
      if (cells.isEmpty()) {
        continue;
      }
      if (!columns.contains(members) && cells.stream().allMatch(TableReader::isSize)) {
        columns.set(i, members);
      } else if (!columns.contains(operation)
          && TEST.matcher(CellText.heading(table.headings().get(i))).matches()
          && nameOperations(cells)) {
        columns.set(i, operation);
      }
    }
    return List.copyOf(columns);
  }

  /** With several operations, the cells are no mere labels, even if some name none. */
  private static boolean nameOperations(List<String> cells) {
    List<String> operations =
        cells.stream()
            .flatMap(
                cell ->
                    Stream.ofNullable(Description.ofCell(cell).keys().get(ScenarioKey.OPERATION)))
            .toList();
    return operations.size() == cells.size() || Set.copyOf(operations).size() > 1;
  }

  private static boolean isSize(String cell) {
    String text = CellText.heading(cell);
    return SIZE.matcher(Remark.of(text).map(Remark::value).orElse(text)).matches();
  }

  /** Whether the table has a latency or throughput column. */
  boolean hasFigures() {
    return columns.stream().anyMatch(Column.Figure.class::isInstance);
  }

  /**
   * Parses the rows.
   *
   * @param title the cluster size stated above the table, if any
   * @throws ImportException with the file, line and column of the error
   */
  List<RowDraft> rows(Optional<Titles.StatedSize> title) throws ImportException {
    checkHeadings();
    List<TextTable.Row> whole = new MergedCells(file, table, columns, notes).filled();
    for (TextTable.Row row : whole) {
      table.checkCells(file, row);
      for (int i = 0; i < columns.size(); i++) {
        cells.learn(row.cells().get(i), columns.get(i));
      }
    }
    List<LabelColumns.Labeled> labeled = new ArrayList<>();
    @Nullable RowDraft above = null;
    for (int i = 0; i < whole.size(); i++) {
      TextTable.Row row = whole.get(i);
      for (Subject subject : subjects.size() > 1 ? subjects : Set.of(Subject.ANY)) {
        RowDraft draft = row(row, subject);
        markBlanks(table.rows().get(i), draft, above);
        if (subjects.size() < 2 || draft.figures().any()) {
          labeled.add(new LabelColumns.Labeled(row, draft));
        }
        above = draft;
      }
    }
    noteUnread(LabelColumns.take(columns, table.headings(), labeled));
    List<RowDraft> rows = labeled.stream().map(LabelColumns.Labeled::draft).toList();
    title.ifPresent(said -> takeTitle(said, rows));
    return rows;
  }

  private void takeTitle(Titles.StatedSize said, List<RowDraft> rows) {
    String members = Integer.toString(said.members());
    long silent =
        rows.stream().filter(row -> row.scenario().get(ScenarioKey.MEMBERS).isEmpty()).count();
    boolean column = columns.contains(new Column.Key(ScenarioKey.MEMBERS));
    if (silent > 0 && !column) {
      rows.forEach(row -> row.scenario().fill(ScenarioKey.MEMBERS, members));
      notes.warn(
          file
              + ", line "
              + said.line().number()
              + ": assuming that the table below describes a cluster with "
              + Units.count(said.members(), "member")
              + ", based on '"
              + said.line().text()
              + "'");
    }
  }

  private void checkHeadings() throws ImportException {
    Set<Object> seen = new LinkedHashSet<>();
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i) != Column.Plain.UNREAD && !seen.add(meaning(columns.get(i)))) {
        throw new ImportException(
            place(table.headingLine(), i),
            "another column has the same meaning; remove one of them");
      }
    }
  }

  private void noteUnread(List<Integer> labels) {
    List<String> unread = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      String heading = table.headings().get(i);
      if (columns.get(i) == Column.Plain.UNREAD
          && !labels.contains(i)
          && (!heading.isBlank() || hasValues(i))) {
        unread.add(heading.isBlank() ? "column " + (i + 1) + " (no header)" : "'" + heading + "'");
      }
    }
    if (!unread.isEmpty()) {
      notes.unread(file + ", line " + table.headingLine(), unread);
    }
  }

  private boolean hasValues(int column) {
    return table.column(column).stream().anyMatch(cell -> !cell.isBlank());
  }

  /** Returns a key for detecting duplicate columns, which ignores their units. */
  private static Object meaning(Column column) {
    if (column instanceof Column.Latency latency) {
      return List.of(latency.kind(), latency.subject());
    }
    return column instanceof Column.Qps qps ? qps.subject() : column;
  }

  private String place(int line, int column) {
    return file + ", line " + line + ", column '" + table.headings().get(column) + "'";
  }

  /** Parses the row's figures for one subject, or all of them for {@code Subject.ANY}. */
  private RowDraft row(TextTable.Row row, Subject subject) throws ImportException {
    RowDraft draft = new RowDraft(file + ", line " + row.line());
    boolean one = subject.equals(Subject.ANY);
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      String cell = row.cells().get(i);
      if (column == Column.Plain.UNREAD || cell.isBlank()) {
        continue;
      }
      if (!one && column instanceof Column.Figure figure && !figure.subject().equals(subject)) {
        if (figure.subject().equals(Subject.ANY)) {
          throw new ImportException(
              place(table.headingLine(), i),
              "other columns refer to "
                  + words()
                  + ", but it is unclear which of them this column refers to; specify that in the"
                  + " header, or use a separate row for each");
        }
        continue;
      }
      try {
        cells.take(cell, column, draft, place(row.line(), i));
      } catch (IllegalArgumentException | ArithmeticException e) {
        throw new ImportException(place(row.line(), i), String.valueOf(e.getMessage()));
      }
    }
    draft.applyDescription();
    applySubject(one && !subjects.isEmpty() ? subjects.iterator().next() : subject, draft);
    return draft;
  }

  private String words() {
    return String.join(" and ", subjects.stream().map(TableReader::words).distinct().toList());
  }

  private static String words(Subject subject) {
    String operation = subject.operation() == null ? "" : subject.operation().label();
    String members = subject.members() == null ? "" : subject.members() + " members";
    return (operation + " " + members).strip();
  }

  /** Fills in the keys implied by a heading such as "read QPS". */
  private void applySubject(Subject subject, RowDraft draft) throws ImportException {
    if (subject.operation() != null
        && !draft.scenario().fill(ScenarioKey.OPERATION, subject.operation().label())
        && !draft.scenario().hasOperationLike(subject.operation())
        && draft.figures().any()) {
      throw new ImportException(
          draft.source(),
          "the row is for "
              + draft.scenario().get(ScenarioKey.OPERATION).orElse("")
              + ", but has a value in a column for "
              + subject.operation().label());
    }
    String members = subject.members() == null ? "" : subject.members().toString();
    if (!members.isEmpty() && !draft.scenario().fill(ScenarioKey.MEMBERS, members)) {
      throw new ImportException(
          draft.source(),
          "the row is for "
              + draft.scenario().get(ScenarioKey.MEMBERS).orElse("")
              + " members, but has a value in a column for "
              + members
              + " members");
    }
    if (subject.consistency() != null) {
      draft.scenario().fill(ScenarioKey.CONSISTENCY, subject.consistency().label());
    }
  }

  private void markBlanks(TextTable.Row row, RowDraft draft, @Nullable RowDraft above) {
    for (int i = 0; i < columns.size(); i++) {
      if (above != null
          && columns.get(i) instanceof Column.Key key
          && row.cells().get(i).isBlank()) {
        String place = place(row.line(), i);
        above.known(key.key()).ifPresent(value -> draft.blank(key.key(), place, value));
      }
    }
  }
}
