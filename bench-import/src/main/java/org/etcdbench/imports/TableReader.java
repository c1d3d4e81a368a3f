package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.imports.Column.Subject;
import org.jspecify.annotations.Nullable;

/** Converts one table to result rows, using the roles of its columns. Not thread-safe. */
final class TableReader {
  private final String file;
  private final TranslatedTable translated;
  private final TextTable table;
  private final GivenKeys given;
  private final Notes notes;
  private final List<Column> columns;
  private final ColumnNotes columnNotes;
  private final RowCells cells;
  private final Set<Subject> subjects = new LinkedHashSet<>();

  /** The operations that each unread cell names. Such cells tend to repeat. */
  private final Map<String, Set<Operation>> operationsByCell = new HashMap<>();

  TableReader(String file, TranslatedTable translated, GivenKeys given, Notes notes) {
    this.file = file;
    this.translated = translated;
    this.table = translated.table();
    this.given = given;
    this.notes = notes;
    this.columns = ColumnRoles.of(translated, given);
    this.columnNotes = new ColumnNotes(line(table.headingLine()), table, columns);
    this.cells = new RowCells(new Cells(new NumberSeparators(table.separator())), notes);
    columns.stream()
        .filter(Column.Figure.class::isInstance)
        .map(column -> ((Column.Figure) column).subject())
        .filter(subject -> !subject.equals(Subject.ANY))
        .forEach(subjects::add);
  }

  /** Whether the table has a latency or throughput column. */
  boolean hasFigures() {
    return columns.stream().anyMatch(Column.Figure.class::isInstance);
  }

  /** Whether such a column has a number, unlike that of a table of limits or ratings. */
  boolean hasResults() {
    return hasNumbers(Column.Figure.class::isInstance);
  }

  /** The unrecognized headings, if one of them may stand above results. */
  List<UnknownWord> possibleResults() {
    return hasNumbers(Column.Plain.UNREAD::equals) ? columnNotes.unknownWords() : List.of();
  }

  private boolean hasNumbers(Predicate<Column> role) {
    return IntStream.range(0, columns.size())
        .filter(column -> role.test(columns.get(column)))
        .anyMatch(
            column -> table.values(column).stream().anyMatch(cell -> Numeral.of(cell).isPresent()));
  }

  /**
   * Parses the rows.
   *
   * @param title the cluster size stated above the table, if any
   * @throws ImportException with the file, line and column of the error
   */
  List<RowDraft> rows(Optional<StatedSize> title) throws ImportException {
    columnNotes.unknownWords().forEach(notes::unreadColumn);
    checkHeadings();
    List<IncludedRow> included = includedRows();
    for (IncludedRow row : included) {
      table.checkCells(file, row.translated());
      for (int i = 0; i < columns.size(); i++) {
        cells.learn(row.translated().cells().get(i), columns.get(i));
      }
    }
    List<LabelColumns.Labeled> labeled = drafts(included);
    LabelColumns.Labels labels = new LabelColumns(columns, table.headings(), labeled).take();
    columnNotes.report(labels, translated.written().rows().size() - included.size(), notes);
    List<RowDraft> rows = labeled.stream().map(LabelColumns.Labeled::draft).toList();
    title.ifPresent(said -> takeTitle(said, rows));
    return rows;
  }

  /** A row as it is written, with its merged cells filled, and then in the user's meanings. */
  private record IncludedRow(
      TextTable.Row written, TextTable.Row filled, TextTable.Row translated) {}

  /** Fills merged cells first, since those of an excluded row may extend to other rows. */
  private List<IncludedRow> includedRows() {
    TextTable written = translated.written();
    List<TextTable.Row> filled = new MergedCells(file, written, columns, notes).filled();
    return IntStream.range(0, filled.size())
        .filter(i -> translated.includes(filled.get(i)))
        .mapToObj(
            i ->
                new IncludedRow(
                    written.rows().get(i), filled.get(i), translated.translated(filled.get(i))))
        .toList();
  }

  private List<LabelColumns.Labeled> drafts(List<IncludedRow> included) throws ImportException {
    int operation = columns.indexOf(Column.OPERATION);
    Set<String> synonyms = operation < 0 ? Set.of() : translated.synonyms(operation);
    List<LabelColumns.Labeled> labeled = new ArrayList<>();
    @Nullable RowDraft above = null;
    for (IncludedRow row : included) {
      for (Subject subject : subjects.size() > 1 ? subjects : Set.of(Subject.ANY)) {
        RowDraft draft = row(row.translated(), subject);
        if (operation >= 0 && synonyms.contains(row.filled().cells().get(operation))) {
          draft.remark(CellText.lenient(row.filled().cells().get(operation)));
        }
        markBlanks(row.written(), draft, above);
        if (subjects.size() < 2 || draft.figures().any()) {
          labeled.add(new LabelColumns.Labeled(row.translated(), draft));
        }
        above = draft;
      }
    }
    return labeled;
  }

  private void takeTitle(StatedSize said, List<RowDraft> rows) {
    String members = Integer.toString(said.members());
    long silent =
        rows.stream().filter(row -> row.scenario().get(ScenarioKey.MEMBERS).isEmpty()).count();
    boolean column = columns.contains(Column.MEMBERS);
    if (silent > 0 && !column) {
      rows.forEach(row -> row.scenario().fill(ScenarioKey.MEMBERS, members));
      notes.size(said);
    }
  }

  /** Several columns may make up the variant. */
  private void checkHeadings() throws ImportException {
    Map<Object, Integer> seen = new HashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      if (Column.isSkipped(column) || column.equals(Column.VARIANT)) {
        continue;
      }
      Integer first = seen.putIfAbsent(meaning(column), i);
      if (first != null) {
        throw new ImportException(
            place(table.headingLine(), i).text(),
            "has the same role as the column '"
                + table.headings().get(first)
                + "'; give one of them another role, or ignore it",
            List.of(columnNotes.word(first), columnNotes.word(i)));
      }
    }
  }

  /** Returns a key for detecting duplicate columns, which ignores their units. */
  private static Object meaning(Column column) {
    if (column instanceof Column.Latency latency) {
      return List.of(latency.kind(), latency.subject());
    }
    return column instanceof Column.Qps qps ? qps.subject() : column;
  }

  private String line(int line) {
    return file + ", line " + line;
  }

  private Place place(int line, int column) {
    return new Place(line(line), table.headings().get(column));
  }

  /** Parses the row's figures for one subject, or all of them for {@code Subject.ANY}. */
  private RowDraft row(TextTable.Row row, Subject subject) throws ImportException {
    RowDraft draft = new RowDraft(line(row.line()));
    boolean one = subject.equals(Subject.ANY);
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      String cell = row.cells().get(i);
      if (column == Column.Plain.UNREAD || column == Column.Plain.FORMER_HEADING) {
        noteOperations(cell, place(row.line(), i), draft);
      }
      if (Column.isSkipped(column) || cell.isBlank()) {
        continue;
      }
      if (!one && column instanceof Column.Figure figure && !figure.subject().equals(subject)) {
        if (figure.subject().equals(Subject.ANY)) {
          throw new ImportException(
              place(table.headingLine(), i).text(),
              "other columns refer to "
                  + words()
                  + ", but it is unclear which of them this column refers to; specify that in the"
                  + " header, or use a separate row for each",
              List.of(columnNotes.word(i)));
        }
        continue;
      }
      try {
        cells.take(cell, column, draft, place(row.line(), i));
      } catch (IllegalArgumentException | ArithmeticException e) {
        throw new ImportException(
            place(row.line(), i).text(),
            String.valueOf(e.getMessage()),
            new UnreadableColumn(translated, i, columns.get(i), cells).words(columnNotes.word(i)));
      }
    }
    draft.applyDescription();
    applySubject(one && !subjects.isEmpty() ? subjects.iterator().next() : subject, draft);
    return draft;
  }

  /** Records the operations in an unread cell, which no assumed operation may contradict. */
  private void noteOperations(String cell, Place place, RowDraft draft) {
    if ((given.operation().isEmpty() && columns.contains(Column.OPERATION))
        || Synonyms.consistencyOf(cell).isPresent()) {
      return;
    }
    Set<Operation> named = operationsByCell.computeIfAbsent(cell, OperationWords::named);
    if (!named.isEmpty()) {
      draft.add(new UnreadOperation(place, cell, named));
    }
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
        String place = place(row.line(), i).text();
        above.known(key.key()).ifPresent(value -> draft.blank(key.key(), place, value));
      }
    }
  }
}
