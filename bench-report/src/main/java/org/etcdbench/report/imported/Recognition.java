package org.etcdbench.report.imported;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;

/** Tells what a file is by its content. */
final class Recognition {
  /** Comments may stand before it, where somebody wrote it by hand. */
  private static final Pattern JSON = Pattern.compile("\\s*(?://.*\\s+)*[\\[{]");

  private static final Pattern MARKUP = Pattern.compile("\\s*<[?!a-zA-Z]");

  private Recognition() {}

  /**
   * The format.
   *
   * @throws ImportException if it is none of those, or could be two
   */
  static ImportFormat of(String name, String text, List<String> lines) throws ImportException {
    boolean benchmark = BenchmarkText.in(lines);
    boolean markdown = MarkdownTables.in(lines);
    if (benchmark && markdown) {
      throw new ImportException(
          name,
          "contains both Markdown tables and output from etcd's benchmark tool; select one with"
              + " --from benchmark or --from markdown");
    }
    if (benchmark) {
      return ImportFormat.BENCHMARK;
    }
    if (markdown) {
      return ImportFormat.MARKDOWN;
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
      // a title may stand in brackets
      if (CsvTables.in(name, lines)) {
        return ImportFormat.CSV;
      }
      throw e;
    }
    return json(name, root);
  }
}
