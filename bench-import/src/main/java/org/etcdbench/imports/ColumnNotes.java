package org.etcdbench.imports;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.export.CsvFormat;

/** Reports how the columns of a table were read, and which of them the user may have to explain. */
final class ColumnNotes {
  /** Every {@code results.csv} begins with this many of its headings; a user's table has fewer. */
  private static final int FIRST_OWN_HEADINGS = 12;

  private final String place;
  private final TextTable table;
  private final List<Column> columns;
  private final Multiset<String> headingCounts = HashMultiset.create();

  /** Describes a table; {@code place} is the file and line of its header row. */
  ColumnNotes(String place, TextTable table, List<Column> columns) {
    this.place = place;
    this.table = table;
    this.columns = columns;
    table.headings().forEach(heading -> headingCounts.add(Meanings.key(heading)));
  }

  /** The headings of the columns that have values but no role. */
  List<UnknownWord> unknownWords() {
    return unknown().mapToObj(this::word).toList();
  }

  /** The word that refers to one column, even if another has the same heading. */
  UnknownWord word(int column) {
    String heading = table.headings().get(column);
    boolean unique = headingCounts.count(Meanings.key(heading)) == 1;
    return Notes.heading(unique ? heading : TranslatedTable.position(column));
  }

  /** The unread columns, except those of {@code results.csv}, which have no role to give them. */
  private IntStream unknown() {
    List<String> headings = table.headings();
    List<String> own = CsvFormat.headings();
    boolean exported =
        Collections.indexOfSubList(headings, own.subList(0, FIRST_OWN_HEADINGS)) == 0;
    return unread().filter(column -> !(exported && CsvFormat.isHeading(headings.get(column))));
  }

  private IntStream unread() {
    return IntStream.range(0, columns.size())
        .filter(
            column ->
                columns.get(column) == Column.Plain.UNREAD && !table.values(column).isEmpty());
  }

  /** Records the reading, and warns about each guess. */
  void report(LabelColumns.Labels labels, int ignoredRows, Notes notes) {
    notes.unread(
        place,
        "ignored unrecognized columns",
        quoted(unknown().filter(column -> !labels.contains(column))));
    notes.unread(
        place,
        "unrecognized columns are read as variants",
        quoted(unread().filter(labels.variants()::contains)));
    notes.unread(
        place,
        "an unrecognized column that counts from 0 is read as the run",
        quoted(labels.run().stream()));
    List<TableReading.Role> roles = new ArrayList<>();
    List<String> ignored = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      Column role = labels.role(i).orElse(columns.get(i));
      String heading = Meanings.typable(table.headings().get(i));
      if (table.values(i).isEmpty()) {
        continue;
      }
      if (Column.isSkipped(role)) {
        ignored.add(heading);
      } else if (role == Column.Plain.FORMER_HEADING) {
        roles.add(formerHeadings(i));
      } else {
        roles.add(new TableReading.Role(heading, RoleNames.of(role)));
      }
    }
    notes.reading(new TableReading(place, roles, ignored, ignoredRows));
  }

  /** The labels of the columns that became rows are variants, unless they state a key. */
  private TableReading.Role formerHeadings(int column) {
    List<String> labels = table.values(column).stream().distinct().toList();
    Set<ScenarioKey> keys = Description.ofCell(labels.get(0)).keys().keySet();
    String role =
        keys.isEmpty()
            ? ScenarioKey.VARIANT.label()
            : keys.stream().sorted().map(ScenarioKey::label).collect(Collectors.joining("+"));
    return new TableReading.Role(Meanings.typable(String.join("/", labels)), role);
  }

  private List<String> quoted(IntStream some) {
    return some.mapToObj(column -> "'" + table.headings().get(column) + "'").toList();
  }
}
