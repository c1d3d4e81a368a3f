package org.etcdbench.imports;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the summary of dbtester's {@code analyze}: a column for each database, and a row for each
 * figure, drawn with bars or as CSV.
 */
final class DbtesterText {
  private static final String REQUESTS = "TOTAL-REQUEST-NUMBER";
  private static final String THROUGHPUT = "AVG-THROUGHPUT";
  private static final Pattern CSV_CELL =
      Pattern.compile("\\G\\s*(?:\"([^\"]*)\"|([^,\"]*))\\s*(?:,|$)");
  private static final Pattern VERSION = Pattern.compile("etcd-v?(\\d+\\.\\d+(?:\\.\\d+)?).*");
  private static final Pattern FIGURE =
      Pattern.compile("(\\d{1,3}(?:,\\d{3}){1,4}|\\d{1,15}(?:\\.\\d{1,9})?) ?(req/sec|ms|)");
  private static final Pattern PERCENTILE = Pattern.compile("LATENCY P(\\d\\d(?:\\.\\d)?)");

  /** The start of a border or a row. Some rows are about the reads and writes of disks. */
  private static final Pattern ROW = Pattern.compile("[|+,]|\"?[A-Z]++-[A-Z-]++\"?,");

  private static final Pattern NAME = Pattern.compile("(?i)[A-Z]++-[A-Z-]++");

  private final String file;
  private final Notes notes;
  private final OutputTitles titles;
  private final List<RowDraft> rows = new ArrayList<>();

  /** The result row for each column of the current table, by column index. */
  private final Map<Integer, RowDraft> columns = new LinkedHashMap<>();

  private int width;

  private DbtesterText(String file, Notes notes) {
    this.file = file;
    this.notes = notes;
    this.titles = new OutputTitles(file, notes);
  }

  static boolean in(String text) {
    return text.contains(REQUESTS);
  }

  static List<RowDraft> rows(String file, List<String> lines, Notes notes) throws ImportException {
    DbtesterText text = new DbtesterText(file, notes);
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (!ROW.matcher(line).lookingAt()) {
        text.titles.take(line, i + 1);
      }
      List<String> cells = cells(line);
      text.take(cells, file + ", line " + (i + 1));
      if (cells.size() > 1 && cells.size() == text.width && NAME.matcher(cells.get(0)).matches()) {
        notes.read(i + 1);
      }
    }
    return text.checked();
  }

  private static List<String> cells(String line) {
    if (line.startsWith("|")) {
      // a truncated row loses its last cell here, and is rejected later
      List<String> cells = Stream.of(line.split("\\|", -1)).map(String::strip).toList();
      return cells.subList(1, cells.size() - 1);
    }
    List<String> cells = new ArrayList<>();
    for (Matcher cell = CSV_CELL.matcher(line); cell.find() && cell.start() < line.length(); ) {
      cells.add(Objects.requireNonNullElse(cell.group(1), cell.group(2)).strip());
    }
    return cells;
  }

  private void take(List<String> cells, String place) throws ImportException {
    if (cells.size() > 1 && cells.get(0).isEmpty()) {
      headings(cells, place);
      return;
    }
    String name = cells.isEmpty() ? "" : cells.get(0).toUpperCase(Locale.ROOT);
    for (Map.Entry<Integer, RowDraft> column : columns.entrySet()) {
      try {
        take(name, () -> figure(cells, column.getKey()), column.getValue().figures());
      } catch (IllegalArgumentException | ArithmeticException e) {
        throw new ImportException(place, name + " " + e.getMessage());
      }
    }
  }

  private void headings(List<String> cells, String place) throws ImportException {
    columns.clear();
    width = cells.size();
    // zetcd and cetcd are proxies with other protocols
    Predicate<String> etcd = cell -> cell.toLowerCase(Locale.ROOT).startsWith("etcd");
    boolean several = cells.stream().filter(etcd).count() > 1;
    for (int i = 1; i < cells.size(); i++) {
      String database = cells.get(i);
      if (etcd.test(database)) {
        columns.put(i, row(database, several, place + ", column '" + database + "'"));
      } else {
        notes.warn(place + ": skipped the column '" + database + "', which is not etcd");
      }
    }
    rows.addAll(columns.values());
  }

  private RowDraft row(String database, boolean labeled, String place) throws ImportException {
    RowDraft row = new RowDraft(place);
    titles.describeWithoutSettings(row);
    Matcher version = VERSION.matcher(database.toLowerCase(Locale.ROOT));
    if (version.matches()) {
      row.etcdVersion(version.group(1));
      notes.etcdVersion(version.group(1));
    }
    try {
      if (labeled) {
        row.scenario().addVariant(database);
      }
    } catch (IllegalArgumentException e) {
      throw new ImportException(place, String.valueOf(e.getMessage()));
    }
    return row;
  }

  /** Reads one statistic. Ignores those about machines or individual seconds. */
  private static void take(String name, Supplier<BigDecimal> figure, FiguresDraft figures) {
    Matcher percentile = PERCENTILE.matcher(name);
    switch (name) {
      case REQUESTS -> figures.requestsPerRun(figure.get().longValueExact());
      case "CLIENT-ERROR-COUNT" -> figures.errors(figure.get().longValueExact());
      case THROUGHPUT -> {
        if (figures.perSec().isPresent()) {
          throw new IllegalArgumentException(
              "occurs twice; give each summary a title and its header row");
        }
        figures.okPerSec(Quantity.of(figure.get(), 1));
      }
      case "FASTEST-LATENCY" ->
          figures.latency(LatencyKind.MIN, Quantity.of(figure.get(), NS_PER_MS));
      case "AVG-LATENCY" -> figures.latency(LatencyKind.MEAN, Quantity.of(figure.get(), NS_PER_MS));
      case "SLOWEST-LATENCY" ->
          figures.latency(LatencyKind.MAX, Quantity.of(figure.get(), NS_PER_MS));
      default -> {
        if (percentile.matches()) {
          LatencyKind.ofDigits(percentile.group(1).replace(".", ""))
              .ifPresent(kind -> figures.latency(kind, Quantity.of(figure.get(), NS_PER_MS)));
        }
      }
    }
  }

  private BigDecimal figure(List<String> cells, int column) {
    if (cells.size() != width) {
      throw new IllegalArgumentException(
          "must have " + width + " cells to match the header row, got: " + cells.size());
    }
    String name = cells.get(0).toUpperCase(Locale.ROOT);
    String unit = name.contains("LATENCY") ? "ms" : name.equals(THROUGHPUT) ? "req/sec" : "";
    Matcher figure = FIGURE.matcher(cells.get(column));
    if (!figure.matches() || !figure.group(2).equals(unit)) {
      throw new IllegalArgumentException(
          "must be a number"
              + (unit.isEmpty() ? "" : " of " + unit)
              + ", as dbtester writes it, got: '"
              + cells.get(column)
              + "'");
    }
    return new BigDecimal(figure.group(1).replace(",", ""));
  }

  private List<RowDraft> checked() throws ImportException {
    if (rows.isEmpty()) {
      throw new ImportException(
          file,
          "the dbtester summary has no etcd column; include its header row, with names such as etcd-v3.5.12-go1.21.7");
    }
    for (RowDraft row : rows) {
      if (row.figures().perSec().isEmpty()) {
        throw new ImportException(
            row.source(), "the dbtester summary is truncated: it has no " + THROUGHPUT + " row");
      }
    }
    return rows;
  }
}
