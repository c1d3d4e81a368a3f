package org.etcdbench.core.result.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesEntry;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.text.CsvLine;
import org.etcdbench.core.text.NoTextException;
import org.etcdbench.core.text.TextStream;
import org.etcdbench.core.util.BoundedLines;
import org.jspecify.annotations.Nullable;

/**
 * Reads the output of {@link SeriesLog}. Columns are matched by name, so files from other versions
 * may have extra or missing value columns. Holds one line at a time, because the series of a day
 * does not fit in the heap.
 */
final class SeriesReader {

  /** Replaces bytes that cannot be decoded. */
  private static final char UNDECODABLE = '\uFFFD';

  private final Path file;
  private final List<String> header;
  private final Map<SeriesColumn, Integer> positions = new EnumMap<>(SeriesColumn.class);

  private SeriesReader(Path file, String firstLine) throws ResultFormatException {
    this.file = file;
    this.header = cells(firstLine);
    for (String column : SeriesLog.FIRST) {
      if (!header.contains(column)) {
        String hint = firstLine.contains(column) ? "; separate the names with commas only" : "";
        throw new ResultFormatException(
            file, "line 1: the header has no column '" + column + "'" + hint);
      }
    }
    for (SeriesColumn column : SeriesColumn.values()) {
      if (header.contains(column.label())) {
        positions.put(column, header.indexOf(column.label()));
      }
    }
  }

  /** Receives the entries of a file. */
  interface Sink {
    void accept(SeriesEntry entry) throws IOException;
  }

  /**
   * Passes on the entries of the finished file, or else the complete lines of the partial file, in
   * file order. Does nothing if neither file exists.
   *
   * @throws ResultFormatException if a line is malformed
   */
  static void read(Path target, Sink sink) throws IOException {
    // Try the final name twice, because the file may be renamed between attempts.
    for (Path file : List.of(target, AtomicFile.partial(target), target)) {
      Optional<InputStream> opened = open(file);
      if (opened.isPresent()) {
        try (InputStream bytes = opened.get()) {
          read(file, lines(file, bytes), file.equals(target), sink);
        }
        return;
      }
    }
  }

  private static void read(Path file, BoundedLines lines, boolean finished, Sink sink)
      throws IOException {
    long openedBytes = file.toFile().length();
    String first = next(file, lines);
    if (first == null || lines.ended()) {
      return;
    }
    SeriesReader reader = new SeriesReader(file, first);
    long number = 1;
    for (String line = next(file, lines); line != null; line = next(file, lines)) {
      number++;
      // an editor may drop the last line break of a finished file
      boolean cutOff = lines.ended() && (!finished || cells(line).size() < reader.header.size());
      if (cutOff || line.chars().allMatch(c -> c == ',' || c == ' ')) {
        continue;
      }
      SeriesEntry entry;
      try {
        entry = reader.entry(number, line);
      } catch (ResultFormatException e) {
        // a run that ends replaces its provisional lines, which tears the line being read
        if (!finished && file.toFile().length() != openedBytes) {
          return;
        }
        throw e;
      }
      sink.accept(entry);
    }
  }

  private static Optional<InputStream> open(Path file) throws IOException {
    try {
      return Optional.of(Files.newInputStream(file));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw IoErrors.describe("read", file, e);
    }
  }

  private static BoundedLines lines(Path file, InputStream bytes) throws IOException {
    try {
      return new BoundedLines(TextStream.open(bytes));
    } catch (NoTextException e) {
      throw new ResultFormatException(file, IoErrors.reason(e), e);
    } catch (IOException e) {
      throw IoErrors.describe("read", file, e);
    }
  }

  private static @Nullable String next(Path file, BoundedLines lines) throws IOException {
    try {
      return lines.next();
    } catch (IOException e) {
      throw IoErrors.describe("read", file, e);
    }
  }

  /** The cells of a line; none if a quote is misplaced or not closed. */
  private static List<String> cells(String line) {
    // Fast path: few lines contain quotes.
    return line.indexOf('"') < 0 ? Arrays.asList(line.split(",", -1)) : CsvLine.cells(line, ',');
  }

  private SeriesEntry entry(long line, String text) throws ResultFormatException {
    if (text.indexOf(UNDECODABLE) >= 0) {
      throw new ResultFormatException(
          file, "line " + line + ": a character is in another encoding; save the file as UTF-8");
    }
    List<String> cells = cells(text);
    if (cells.isEmpty()) {
      throw new ResultFormatException(
          file, "line " + line + ": a quote is misplaced or not closed");
    }
    if (cells.size() != header.size()) {
      throw new ResultFormatException(
          file, "line " + line + ": expected " + header.size() + " cells, got: " + cells.size());
    }
    try {
      Map<SeriesColumn, Double> values = new EnumMap<>(SeriesColumn.class);
      positions.forEach(
          (column, index) -> {
            if (!cells.get(index).isEmpty()) {
              values.put(column, number(header.get(index), cells.get(index)));
            }
          });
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
