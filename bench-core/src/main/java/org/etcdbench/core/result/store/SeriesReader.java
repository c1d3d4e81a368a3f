package org.etcdbench.core.result.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.SeriesPoint;

/**
 * Reads the output of {@link SeriesLog}. Columns are matched by name, so files from other versions
 * may have extra or missing value columns.
 */
final class SeriesReader {
  /** Matches a quoted or unquoted CSV cell. */
  private static final Pattern CELL =
      Pattern.compile("(?:^|(?<=,))(?:\"((?:[^\"]|\"\")*)\"|([^,\"]*))(?=,|$)");

  private final Path file;
  private final List<String> header;

  private SeriesReader(Path file, List<String> header) {
    this.file = file;
    this.header = header;
  }

  /**
   * Reads the finished file, or else the complete lines of the partial file.
   *
   * @return the entries in file order; empty if neither file exists
   * @throws ResultFormatException if a line is malformed
   */
  static List<SeriesEntry> read(Path target) throws IOException {
    // Try the final name twice, because the file may be renamed between attempts.
    for (Path file : List.of(target, AtomicFile.partial(target), target)) {
      Optional<String> text = text(file);
      if (text.isPresent()) {
        return parse(file, text.get());
      }
    }
    return List.of();
  }

  private static Optional<String> text(Path file) throws IOException {
    try {
      return Optional.of(Files.readString(file, StandardCharsets.UTF_8));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw IoErrors.describe("read", file, e);
    }
  }

  private static List<SeriesEntry> parse(Path file, String text) throws ResultFormatException {
    String ended = text.substring(0, text.lastIndexOf('\n') + 1);
    List<String> lines = ended.lines().toList();
    if (lines.isEmpty()) {
      return List.of();
    }
    SeriesReader reader = new SeriesReader(file, cells(lines.get(0)));
    for (String column : SeriesLog.FIRST) {
      if (!reader.header.contains(column)) {
        throw new ResultFormatException(file, "line 1: the header has no column '" + column + "'");
      }
    }
    List<SeriesEntry> entries = new ArrayList<>();
    for (int i = 1; i < lines.size(); i++) {
      entries.add(reader.entry(i + 1, cells(lines.get(i))));
    }
    return entries;
  }

  private static List<String> cells(String line) {
    // Fast path: few lines contain quotes.
    return line.indexOf('"') < 0
        ? Arrays.asList(line.split(",", -1))
        : CELL.matcher(line)
            .results()
            .map(
                cell -> cell.group(1) == null ? cell.group(2) : cell.group(1).replace("\"\"", "\""))
            .toList();
  }

  private SeriesEntry entry(int line, List<String> cells) throws ResultFormatException {
    if (cells.size() != header.size()) {
      throw new ResultFormatException(
          file, "line " + line + ": expected " + header.size() + " cells, got: " + cells.size());
    }
    try {
      Map<SeriesColumn, Double> values = new EnumMap<>(SeriesColumn.class);
      for (SeriesColumn column : SeriesColumn.values()) {
        int index = header.indexOf(column.label());
        if (index >= 0 && !cells.get(index).isEmpty()) {
          values.put(column, number(column.label(), cells.get(index)));
        }
      }
      Instant at = Instant.parse(cell(cells, "time"));
      int run = Integer.parseInt(cell(cells, "run"));
      SeriesPoint point = new SeriesPoint(at, cell(cells, "source"), values);
      return new SeriesEntry(cell(cells, "scenario"), run, point);
    } catch (DateTimeParseException | IllegalArgumentException e) {
      throw new ResultFormatException(file, "line " + line + ": " + e.getMessage(), e);
    }
  }

  private String cell(List<String> cells, String column) {
    return cells.get(header.indexOf(column));
  }

  private static double number(String column, String cell) {
    double value;
    try {
      value = Double.parseDouble(cell);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(column + " must be a number, got: " + cell, e);
    }
    if (!Double.isFinite(value)) {
      throw new IllegalArgumentException(column + " must be finite, got: " + cell);
    }
    return value;
  }
}
