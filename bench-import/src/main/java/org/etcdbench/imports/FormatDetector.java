package org.etcdbench.imports;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Detects a file's format from its content. */
final class FormatDetector {
  /** The start of JSON, after any comments in a hand-edited file. */
  private static final Pattern JSON = Pattern.compile("\\s*(?://.*\\s+)*+[\\[{]");

  private static final Pattern MARKUP = Pattern.compile("\\s*<[?!a-zA-Z]");

  private final String name;
  private final String text;
  private final List<String> lines;
  private final Tables tables;

  FormatDetector(String text, List<String> lines, Tables tables) {
    this.name = tables.file();
    this.text = text;
    this.lines = lines;
    this.tables = tables;
  }

  /**
   * Detects the format.
   *
   * @throws ImportException if the format is unknown or ambiguous
   */
  ImportFormat format() throws ImportException {
    List<ImportFormat> found = new ArrayList<>();
    if (BenchmarkText.in(lines)) {
      found.add(ImportFormat.BENCHMARK);
    }
    if (CheckPerfText.in(text)) {
      found.add(ImportFormat.CHECK_PERF);
    }
    if (YcsbText.in(text)) {
      found.add(ImportFormat.GO_YCSB);
    }
    if (HeatmapCsv.in(lines)) {
      found.add(ImportFormat.RW_HEATMAPS);
    }
    if (DbtesterText.in(text)) {
      found.add(ImportFormat.DBTESTER);
    } else if (MarkdownTables.in(lines) && !skipsMarkdown(!found.isEmpty())) {
      found.add(ImportFormat.MARKDOWN);
    }
    if (found.size() > 1) {
      throw new ImportException(
          name,
          "contains both "
              + words(found.get(1))
              + " and "
              + words(found.get(0))
              + "; select one with --from "
              + found.get(0).label()
              + " or --from "
              + found.get(1).label());
    }
    return found.isEmpty() ? unmarkedFormat() : found.get(0);
  }

  /** Detects the formats that have no line of their own, by the layout of the text. */
  private ImportFormat unmarkedFormat() throws ImportException {
    if (JSON.matcher(text).lookingAt()) {
      return jsonOrCsv();
    }
    if (isCsv()) {
      return ImportFormat.CSV;
    }
    if (MARKUP.matcher(text).lookingAt()) {
      throw new ImportException(
          name,
          "HTML and XML cannot be imported; copy the table into a spreadsheet and save it as CSV");
    }
    Optional<CsvTables.UnknownHeader> header = CsvTables.unknownHeader(name, lines);
    List<TextTable> csv = header.isPresent() ? csvTables() : List.of();
    if (tables.haveResults(csv) || header.filter(FormatDetector::hasFigure).isPresent()) {
      return ImportFormat.CSV;
    }
    if (BenchmarkText.hasThroughput(lines)) {
      return ImportFormat.BENCHMARK;
    }
    throw new ImportException(
        name,
        "cannot detect the format: the file contains no summary from etcd's benchmark tool, and "
            + header.map(FormatDetector::withoutFigures).orElse(CsvTables.NO_HEADER)
            + formatAdvice(header.isPresent()),
        tables.unknownHeadings(csv));
  }

  private String formatAdvice(boolean hasHeader) {
    if (lines.stream().anyMatch(line -> line.startsWith("DATA,"))) {
      return "; for rows of rw-benchmark.sh, add --from " + ImportFormat.RW_HEATMAPS.label();
    }
    return hasHeader
        ? ""
        : "; put a header row such as 'members,operation,qps' above the figures, within the first "
            + CsvTables.DETECTION_LINES
            + " lines. For other formats, see --help";
  }

  private static boolean hasFigure(CsvTables.UnknownHeader header) {
    return header.headings().stream().map(Headings::of).anyMatch(Column.Figure.class::isInstance);
  }

  private static String withoutFigures(CsvTables.UnknownHeader header) {
    return "line "
        + header.line()
        + " has no recognized latency or throughput column, such as 'Average latency (ms)' or 'QPS', got: '"
        + String.join("', '", header.headings())
        + "'";
  }

  /** Skips the Markdown tables, with a warning, if only the rest of the file has results. */
  private boolean skipsMarkdown(boolean toolOutput) {
    if (!toolOutput && !isCsv()) {
      return false;
    }
    List<TextTable> markdown = MarkdownTables.of(name, lines, new Notes());
    if (tables.haveResults(markdown) || !(toolOutput || tables.haveResults(csvTables()))) {
      return false;
    }
    markdown.forEach(tables::skip);
    return true;
  }

  private boolean isCsv() {
    return CsvTables.in(name, lines, tables.meanings());
  }

  private List<TextTable> csvTables() {
    try {
      return CsvTables.of(name, lines, tables.meanings(), new Notes());
    } catch (ImportException e) {
      // text that is not CSV may have unbalanced quotes
      return List.of();
    }
  }

  private static String words(ImportFormat format) {
    return switch (format) {
      case MARKDOWN -> "Markdown tables";
      case BENCHMARK -> "output from etcd's benchmark tool";
      default -> "output from " + format.origin();
    };
  }

  private ImportFormat json(JsonNode root) throws ImportException {
    if (root.has("dataItems")) {
      return ImportFormat.PERFDASH;
    }
    if (root.has("schemaVersion")) {
      throw new ImportException(
          name,
          "is already an etcd-bench result; pass it directly to the report or compare command");
    }
    String what =
        root.path(0).has("jmhVersion")
            ? "is a JMH JSON result"
            : "is JSON from an unsupported tool";
    throw new ImportException(
        name, what + "; only perfdash JSON can be imported, and this file has no dataItems field");
  }

  private ImportFormat jsonOrCsv() throws ImportException {
    JsonNode root;
    try {
      root = PerfdashJson.parse(name, text);
    } catch (ImportException e) {
      // a CSV file may start with a title in brackets
      if (isCsv()) {
        return ImportFormat.CSV;
      }
      throw e;
    }
    return json(root);
  }
}
