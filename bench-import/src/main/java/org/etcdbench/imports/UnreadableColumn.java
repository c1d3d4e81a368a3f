package org.etcdbench.imports;

import java.util.List;

/** A column with a cell that does not fit its role. */
record UnreadableColumn(TranslatedTable table, int index, Column role, RowCells cells) {
  /**
   * All words in the column that cannot be read, so that one command can explain them.
   *
   * @param heading returned in their place if the column seems to have the wrong role
   */
  List<UnknownWord> words(UnknownWord heading) {
    List<String> unreadable =
        table.written().rows().stream()
            .filter(row -> table.includes(row) && !isReadable(table.translated(row)))
            .map(row -> row.cells().get(index))
            .toList();
    List<String> words =
        unreadable.stream()
            .filter(cell -> cell.codePoints().anyMatch(Character::isLetter))
            .distinct()
            .toList();
    int values = table.table().values(index).size();
    if (role instanceof Column.Figure) {
      return !words.isEmpty() && unreadable.size() == values
          ? List.of(heading)
          : words.stream().map(Notes::cell).toList();
    }
    // a few numbers beyond a limit do not put the role in doubt
    return words.isEmpty() && 2 * unreadable.size() > values
        ? List.of(heading)
        : (words.isEmpty() ? unreadable : words).stream().distinct().map(Notes::cell).toList();
  }

  private boolean isReadable(TextTable.Row row) {
    Place place = new Place("line " + row.line(), table.written().headings().get(index));
    try {
      cells.take(row.cells().get(index), role, new RowDraft(place.row()), place);
      return true;
    } catch (IllegalArgumentException | ArithmeticException e) {
      return false;
    }
  }
}
