package org.etcdbench.core.text;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Splits a single line of CSV, for readers that handle each line by itself. */
public final class CsvLine {
  /** A mapper would add 0.2 s to the start of a command. */
  private static final CsvFactory CSV = new CsvFactory();

  private CsvLine() {}

  /** Returns the cells; none if a quote is misplaced or not closed. */
  public static List<String> cells(String line, char separator) {
    try (CsvParser parser = CSV.createParser(line)) {
      parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
      List<String> cells = new ArrayList<>();
      // a row without a schema is an array
      parser.nextToken();
      while (parser.nextToken() == JsonToken.VALUE_STRING) {
        cells.add(parser.getText());
      }
      return cells;
    } catch (IOException e) {
      return List.of();
    }
  }
}
