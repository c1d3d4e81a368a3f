package org.etcdbench.imports;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.report.write.SpreadsheetText;

/** Parses delimited tables, which may be surrounded by titles, comments and notes. */
final class CsvTables {
  static final String NO_HEADER =
      "there is no header row with a latency or throughput column, such as 'Average latency (ms)' or 'QPS'";

  /** The number of lines searched for a header row when detecting the delimiter. */
  static final int DETECTION_LINES = 50;

  /** Represents a delimiter of two or more spaces, as in terminal output. */
  private static final char BLANKS = ' ';

  /** Includes the full-width comma and semicolon of Chinese text. */
  private static final List<Character> SEPARATORS =
      List.of(',', ';', '\t', '|', '\uff0c', '\uff1b', BLANKS);

  private static final Pattern AROUND = Pattern.compile("(?m)^ +| +$");
  private static final Pattern HASH = Pattern.compile("^#\\s*");
  private static final Pattern RULE = Pattern.compile("[=-]*");
  private static final Pattern NUMBER = Pattern.compile("[\\d.,]+");

  /** Excel's delimiter hint on the first line. */
  private static final Pattern SEPARATOR_LINE =
      Pattern.compile("\\s*\"?sep=(.)\"?[\\s,;]*", Pattern.CASE_INSENSITIVE);

  private static final Pattern COMMENT = Pattern.compile("(?:#|//)(?!\\d+$).*");

  private static final CsvMapper MAPPER =
      CsvMapper.builder()
          .enable(CsvParser.Feature.WRAP_AS_ARRAY)
          .enable(CsvParser.Feature.SKIP_EMPTY_LINES)
          .enable(CsvParser.Feature.TRIM_SPACES)
          .build();

  private CsvTables() {}

  /** Whether the lines contain a recognized header row. */
  static boolean in(String file, List<String> lines, Meanings meanings) {
    return separator(file, lines, meanings).isPresent();
  }

  private static Optional<Character> separator(String file, List<String> lines, Meanings meanings) {
    return separators(lines).stream()
        .filter(
            separator ->
                firstRows(file, lines, separator).stream()
                    .filter(row -> separator != BLANKS || row.cells().size() > 1)
                    .anyMatch(row -> isRecognized(headings(row), meanings)))
        .findFirst();
  }

  private static List<Character> separators(List<String> lines) {
    Matcher said = SEPARATOR_LINE.matcher(lines.get(0));
    return said.matches() ? List.of(said.group(1).charAt(0)) : SEPARATORS;
  }

  private static List<TextTable.Row> firstRows(String file, List<String> lines, char separator) {
    try {
      return rows(file, lines.subList(0, Math.min(DETECTION_LINES, lines.size())), separator);
    } catch (ImportException e) {
      // the wrong delimiter can cause quoting errors
      return List.of();
    }
  }

  /** Returns the cells of a header row, which some programs write as a comment. */
  private static List<String> headings(TextTable.Row row) {
    List<String> cells = new ArrayList<>(row.cells());
    cells.set(0, HASH.matcher(cells.get(0)).replaceFirst(""));
    return cells;
  }

  private static boolean isRecognized(List<String> cells, Meanings meanings) {
    return Headings.in(cells, meanings)
        || (numbers(cells) == 0
            && (cells.stream().anyMatch(meanings::namesFigure)
                || VariantColumns.inHeadings(cells)));
  }

  static long numbers(List<String> cells) {
    return cells.stream().filter(cell -> NUMBER.matcher(cell).matches()).count();
  }

  private static long filled(List<String> cells) {
    return cells.stream().filter(cell -> !cell.isBlank()).count();
  }

  /**
   * Whether a row of words stands above a row with figures, as a header row in any language does.
   */
  private static boolean standsAboveFigures(List<TextTable.Row> rows, int index) {
    if (index + 1 == rows.size()) {
      return false;
    }
    List<String> cells = rows.get(index).cells();
    List<String> next = rows.get(index + 1).cells();
    return cells.size() == next.size()
        && filled(cells) >= Math.max(2, filled(next) - 1)
        && numbers(cells) == 0
        && next.stream().anyMatch(cell -> Numeral.of(cell).isPresent());
  }

  /** A header row that only its position reveals. */
  record UnknownHeader(char separator, int line, List<String> headings) {}

  /** The first of the widest such rows. */
  static Optional<UnknownHeader> unknownHeader(String file, List<String> lines) {
    List<UnknownHeader> headers = new ArrayList<>();
    for (char separator : separators(lines)) {
      List<TextTable.Row> rows = firstRows(file, lines, separator);
      IntStream.range(0, rows.size())
          .filter(index -> standsAboveFigures(rows, index))
          .mapToObj(rows::get)
          .forEach(row -> headers.add(new UnknownHeader(separator, row.line(), headings(row))));
    }
    return headers.stream().min(Comparator.comparingLong(header -> -filled(header.headings())));
  }

  /**
   * Parses all tables, and warns about rows above the first header row.
   *
   * @throws ImportException if there is no header row, or a quote is unterminated
   */
  static List<TextTable> of(String file, List<String> lines, Meanings meanings, Notes notes)
      throws ImportException {
    Optional<Character> recognized = separator(file, lines, meanings);
    Optional<UnknownHeader> unknown =
        recognized.isPresent() ? Optional.empty() : unknownHeader(file, lines);
    char separator =
        recognized
            .or(() -> unknown.map(UnknownHeader::separator))
            .orElseThrow(() -> new ImportException(file, "no results table found: " + NO_HEADER));
    TableBuilder tables = new TableBuilder(separator);
    List<TextTable.Row> rows = rows(file, lines, separator);
    for (int i = 0; i < rows.size(); i++) {
      TextTable.Row row = rows.get(i);
      List<String> headings = headings(row);
      // a list of settings has one number in each row, and belongs to the text above a table
      boolean otherTable =
          headings.size() != tables.columns()
              && standsAboveFigures(rows, i)
              && numbers(rows.get(i + 1).cells()) > 1
              && !COMMENT.matcher(row.cells().get(0)).matches();
      if (isRecognized(headings, meanings)
          || otherTable
          || unknown.filter(header -> header.headings().equals(headings)).isPresent()) {
        if (tables.columns() == 0) {
          rows.subList(0, i).stream()
              .filter(
                  above -> above.cells().size() == headings.size() && numbers(above.cells()) > 1)
              .forEach(above -> notes.warnOfRowWithoutHeader(file, above.line()));
        }
        tables.headings(row.line(), headings);
      } else if (tables.columns() == 0 || COMMENT.matcher(row.cells().get(0)).matches()) {
        tables.text(row.line(), text(row));
      } else {
        tables.row(row.line(), row.cells());
      }
    }
    return tables.tables();
  }

  private static String text(TextTable.Row row) {
    return row.cells().stream().filter(cell -> !cell.isBlank()).collect(Collectors.joining(" "));
  }

  private static List<TextTable.Row> rows(String file, List<String> lines, char separator)
      throws ImportException {
    boolean marked = SEPARATOR_LINE.matcher(lines.get(0)).matches();
    String all =
        (marked ? "\n" : "") + String.join("\n", marked ? lines.subList(1, lines.size()) : lines);
    boolean blanks = separator == BLANKS;
    String text = blanks ? AROUND.matcher(all).replaceAll("").replaceAll(" {2,}", "\t") : all;
    CsvSchema schema =
        CsvSchema.emptySchema().withColumnSeparator(blanks ? '\t' : separator).withoutEscapeChar();
    List<TextTable.Row> rows = new ArrayList<>();
    try (CsvParser parser = (CsvParser) MAPPER.reader(schema).createParser(text)) {
      int line = 1;
      List<String> cells = new ArrayList<>();
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.START_ARRAY) {
          cells = new ArrayList<>();
        } else if (token == JsonToken.VALUE_STRING) {
          if (cells.isEmpty()) {
            line = parser.currentTokenLocation().getLineNr();
          }
          cells.add(SpreadsheetText.read(parser.getText()));
        } else if (token == JsonToken.END_ARRAY && !cells.isEmpty()) {
          if (!cells.stream().allMatch(cell -> RULE.matcher(cell).matches())) {
            rows.add(new TextTable.Row(line, cells));
          }
          cells = new ArrayList<>();
        }
      }
    } catch (JsonProcessingException e) {
      throw new ImportException(
          file + ", line " + e.getLocation().getLineNr(), e.getOriginalMessage());
    } catch (IOException e) {
      throw new ImportException(file, String.valueOf(e.getMessage()));
    }
    return rows;
  }
}
