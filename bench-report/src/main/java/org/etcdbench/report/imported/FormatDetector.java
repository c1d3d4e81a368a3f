package org.etcdbench.report.imported;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Detects a file's format from its content. */
final class FormatDetector {
  /** The start of JSON, after any comments in a hand-edited file. */
  private static final Pattern JSON = Pattern.compile("\\s*(?://.*\\s+)*+[\\[{]");

  private static final Pattern MARKUP = Pattern.compile("\\s*<[?!a-zA-Z]");

  private FormatDetector() {}

  /**
   * Detects the format.
   *
   * @throws ImportException if the format is unknown or ambiguous
   */
  static ImportFormat of(String name, String text, List<String> lines) throws ImportException {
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
    } else if (MarkdownTables.in(lines)) {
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
    if (!found.isEmpty()) {
      return found.get(0);
    }
    if (JSON.matcher(text).lookingAt()) {
      return jsonOrCsv(name, text, lines);
    }
    if (CsvTables.in(name, lines)) {
      return ImportFormat.CSV;
    }
    if (MARKUP.matcher(text).lookingAt()) {
      throw new ImportException(
          name,
          "HTML and XML cannot be imported; copy the table into a spreadsheet and save it as CSV");
    }
    throw new ImportException(
        name,
        "cannot detect the format: the file contains no summary from etcd's benchmark tool, and "
            + CsvTables.unknown(name, lines)
            + "; if the file is in a supported format ("
            + ImportFormat.labels()
            + "), specify it with --from");
  }

  private static String words(ImportFormat format) {
    return switch (format) {
      case MARKDOWN -> "Markdown tables";
      case BENCHMARK -> "output from etcd's benchmark tool";
      default -> "output from " + format.origin();
    };
  }

  private static ImportFormat json(String name, JsonNode root) throws ImportException {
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

  private static ImportFormat jsonOrCsv(String name, String text, List<String> lines)
      throws ImportException {
    JsonNode root;
    try {
      root = PerfdashJson.parse(name, text);
    } catch (ImportException e) {
      // a CSV file may start with a title in brackets
      if (CsvTables.in(name, lines)) {
        return ImportFormat.CSV;
      }
      throw e;
    }
    return json(name, root);
  }
}
