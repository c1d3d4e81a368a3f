package org.etcdbench.report.imported;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.report.text.SpreadsheetText;

/** Parses delimited tables, which may be surrounded by titles, comments and notes. */
final class CsvTables {
  /** The number of lines searched for a header row when detecting the delimiter. */
  private static final int DETECTION_LINES = 50;

  /** Represents a delimiter of two or more spaces, as in terminal output. */
  private static final char BLANKS = ' ';

  /** Includes the full-width comma and semicolon of Chinese text. */
  private static final List<Character> SEPARATORS =
      List.of(',', ';', '\t', '|', '\uff0c', '\uff1b', BLANKS);

  private static final Pattern AROUND = Pattern.compile("(?m)^ +| +$");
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
  static boolean in(String file, List<String> lines) {
    return separator(file, lines).isPresent();
  }

  private static Optional<Character> separator(String file, List<String> lines) {
    Matcher said = SEPARATOR_LINE.matcher(lines.get(0));
    List<Character> possible = said.matches() ? List.of(said.group(1).charAt(0)) : SEPARATORS;
    List<String> first = lines.subList(0, Math.min(DETECTION_LINES, lines.size()));
    return possible.stream().filter(separator -> hasHeadings(file, first, separator)).findFirst();
  }

  private static boolean hasHeadings(String file, List<String> lines, char separator) {
    try {
      return rows(file, lines, separator).stream()
          .filter(row -> separator != BLANKS || row.cells().size() > 1)
          .anyMatch(row -> headings(row).isPresent());
    } catch (ImportException e) {
      // the wrong delimiter can cause quoting errors
      return false;
    }
  }

  /** Returns the cells of a header row, which some programs write as a comment. */
  private static Optional<List<String>> headings(TextTable.Row row) {
    List<String> cells = new ArrayList<>(row.cells());
    cells.set(0, cells.get(0).replaceFirst("^#\\s*", ""));
    boolean numbers = cells.stream().anyMatch(cell -> NUMBER.matcher(cell).matches());
    return Headings.in(cells) || (!numbers && VariantColumns.inHeadings(cells))
        ? Optional.of(cells)
        : Optional.empty();
  }

  /**
   * Parses all tables.
   *
   * @throws ImportException if there is no header row, or a quote is unterminated
   */
  static List<TextTable> of(String file, List<String> lines) throws ImportException {
    Optional<Character> told = separator(file, lines);
    if (told.isEmpty()) {
      throw new ImportException(file, "no results table found: " + unknown(file, lines));
    }
    char separator = told.get();
    TableBuilder tables = new TableBuilder(separator);
    for (TextTable.Row row : rows(file, lines, separator)) {
      Optional<List<String>> headings = headings(row);
      if (headings.isPresent()) {
        tables.headings(row.line(), headings.get());
      } else if (tables.columns() == 0 || COMMENT.matcher(row.cells().get(0)).matches()) {
        tables.text(row.line(), text(row));
      } else {
        tables.row(row.line(), row.cells());
      }
    }
    return tables.tables();
  }

  /** Builds the error message for a file without recognized headings. */
  static String unknown(String file, List<String> lines) {
    for (char separator : SEPARATORS) {
      List<TextTable.Row> rows = List.of();
      try {
        rows = rows(file, lines.subList(0, Math.min(DETECTION_LINES, lines.size())), separator);
      } catch (ImportException e) {
        // wrong delimiter; try the next
      }
      for (int i = 0; i + 1 < rows.size(); i++) {
        List<String> cells = rows.get(i).cells();
        List<String> next = rows.get(i + 1).cells();
        if (cells.size() > 2
            && cells.size() == next.size()
            && cells.stream().noneMatch(cell -> NUMBER.matcher(cell).matches())
            && next.stream().anyMatch(cell -> NUMBER.matcher(cell).matches())) {
          return "line "
              + rows.get(i).line()
              + " has no recognized latency or throughput column, such as 'Average latency (ms)' or"
              + " 'QPS', got: '"
              + String.join("', '", cells)
              + "'";
        }
      }
    }
    return "there is no header row with a latency or throughput column, such as 'Average"
        + " latency (ms)' or 'QPS'";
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
