package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.List;

/** Converts the tables of one file to result rows, and skips those without results. */
record Tables(String file, GivenKeys given, Meanings meanings, Notes notes) {
  private static final String NO_FIGURES =
      "no latency or throughput column found, such as 'Average latency (ms)' or 'QPS'";

  /**
   * Parses the tables that have results.
   *
   * @throws ImportException if none has, or with the location of an error
   */
  List<RowDraft> rows(List<TextTable> tables) throws ImportException {
    List<TableReader> readers = readers(tables);
    // if no figure is a number, the error about a cell is more useful than one about the file
    boolean results = readers.stream().anyMatch(TableReader::hasResults);
    if (!readers.isEmpty() && readers.stream().noneMatch(TableReader::hasFigures)) {
      throw new ImportException(place(tables.get(0)), NO_FIGURES, possibleResults(readers));
    }
    List<RowDraft> rows = new ArrayList<>();
    Titles titles = new Titles();
    TableContext context = new TableContext(file, given, notes);
    for (int i = 0; i < tables.size(); i++) {
      TextTable table = tables.get(i);
      TableReader reader = readers.get(i);
      context.read(table.above());
      table.above().forEach(line -> titles.take(line.text()));
      if (results ? reader.hasResults() : reader.hasFigures()) {
        markRead(table);
        List<RowDraft> own = reader.rows(titles.ofResults());
        titles.mentioned().ifPresent(size -> own.forEach(row -> row.mentionedSize(size)));
        context.apply(own);
        rows.addAll(own);
      } else {
        skip(table);
        reader.possibleResults().forEach(notes::unknown);
      }
    }
    LatencyUnits.infer(rows, given, notes);
    return rows;
  }

  /** Whether any table has a measured figure. Records nothing. */
  boolean haveResults(List<TextTable> tables) {
    Tables trial = new Tables(file, given, meanings, new Notes());
    try {
      for (TextTable table : tables) {
        if (trial.reader(table).hasResults()) {
          return true;
        }
      }
      return false;
    } catch (ImportException e) {
      // only a table with figures is rearranged, so it has results that cannot be read
      return true;
    }
  }

  /**
   * The unrecognized headings of the tables that have numbers.
   *
   * @throws ImportException if a table cannot be rearranged
   */
  List<UnknownWord> unknownHeadings(List<TextTable> tables) throws ImportException {
    return possibleResults(readers(tables));
  }

  private static List<UnknownWord> possibleResults(List<TableReader> readers) {
    return readers.stream().flatMap(reader -> reader.possibleResults().stream()).toList();
  }

  private List<TableReader> readers(List<TextTable> tables) throws ImportException {
    List<TableReader> readers = new ArrayList<>();
    for (TextTable table : tables) {
      readers.add(reader(table));
    }
    return readers;
  }

  /** Warns that a table has no results. */
  void skip(TextTable table) {
    markRead(table);
    notes.warn(
        place(table)
            + ": table skipped, because it has no numbers in a recognized latency or throughput column");
  }

  private void markRead(TextTable table) {
    notes.read(table.headingLine());
    table.rows().forEach(row -> notes.read(row.line()));
  }

  private String place(TextTable table) {
    return file + ", line " + table.headingLine();
  }

  /** Rearranges a table so that each row is one test, and each column has one role. */
  private TableReader reader(TextTable written) throws ImportException {
    TextTable upright =
        TransposedTable.of(written, meanings)
            .or(() -> SizeColumns.of(written, meanings))
            .orElse(written);
    TextTable named = TranslatedTable.withPositions(upright, meanings);
    TranslatedTable table =
        new TranslatedTable(
            VariantColumns.of(file, named, meanings, notes).orElse(named), meanings);
    table.explainedWords().forEach(notes::applied);
    return new TableReader(file, table, given, notes);
  }
}
