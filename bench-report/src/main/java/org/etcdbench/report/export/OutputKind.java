package org.etcdbench.report.export;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A kind of file that etcd-bench writes where users keep files of their own. An output may replace
 * only an empty file, or an earlier output of its kind.
 */
public enum OutputKind {
  SUMMARY("a summary"),
  TEXT_REPORT("a text report"),
  MARKDOWN_REPORT("a Markdown report"),
  TEST_TABLE("a table of tests"),
  RESULT_PAGE("an HTML report"),
  TREND_PAGE("a trend page"),
  DIAGNOSIS_PAGE("a diagnosis page"),
  LOGS_PAGE("a page about logs"),
  JMH_JSON("a JMH export"),
  JMH_TABLE("a JMH table"),
  RESULT_JSON("a JSON report"),
  RESULT_CSV("a CSV report"),
  RESULT_JUNIT("a JUnit report of a result"),
  GATE_JUNIT("a JUnit report of a gate decision"),
  PERFDASH("a perfdash export"),
  BENCHMARK_ACTION("an export for github-action-benchmark"),
  RESULT_OTAVA("an Otava export of one result"),
  TREND_OTAVA("an Otava export"),
  OTAVA_CONFIGURATION("an unedited Otava configuration"),
  CAPTURED_PROFILE("an unedited captured profile"),
  LOGS_PROFILE("an unedited profile of slow requests"),
  SNAPSHOT_PROFILE("an unedited profile of a snapshot");

  private final String noun;

  OutputKind(String noun) {
    this.noun = noun;
  }

  /** The kind of the report format with this name. */
  public static OutputKind ofFormat(String name) {
    return switch (name) {
      case "summary" -> SUMMARY;
      case "text" -> TEXT_REPORT;
      case "md" -> MARKDOWN_REPORT;
      case "table" -> TEST_TABLE;
      case "html" -> RESULT_PAGE;
      case "jmh" -> JMH_JSON;
      case "jmh-table" -> JMH_TABLE;
      case "json" -> RESULT_JSON;
      case "csv" -> RESULT_CSV;
      case "junit" -> RESULT_JUNIT;
      case "perfdash" -> PERFDASH;
      case "otava" -> RESULT_OTAVA;
      case "benchmark-action-bigger", "benchmark-action-smaller" -> BENCHMARK_ACTION;
      default -> throw new IllegalArgumentException("format without a kind of output: " + name);
    };
  }

  /** The text to save. The kinds that users are meant to edit get a checksum. */
  public String toSave(String text) {
    return yaml().map(yaml -> yaml.withChecksum(text)).orElse(text);
  }

  /** Why an output of this kind must not be saved at the path, and the fix; empty if it may be. */
  public Optional<String> refusal(Path file) {
    return obstacle(file)
        .map(
            what ->
                "refusing to replace "
                    + file
                    + ", which "
                    + what
                    + "; move or delete it, or choose another path");
  }

  private Optional<String> obstacle(Path file) {
    if (Files.isSymbolicLink(file)) {
      return Optional.of("is a symbolic link");
    }
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    if (!Files.isRegularFile(file)) {
      return Optional.of("is not a regular file");
    }
    try {
      FileText text = FileText.open(file);
      boolean replaceable = text.start().isEmpty() || recognizes(text);
      return replaceable ? Optional.empty() : Optional.of("is not " + noun + " from etcd-bench");
    } catch (IOException e) {
      return Optional.of("cannot be read to check that etcd-bench wrote it");
    }
  }

  private boolean recognizes(FileText text) throws IOException {
    return switch (this) {
      case SUMMARY -> ReportShapes.isSummary(text);
      case TEXT_REPORT -> ReportShapes.isText(text);
      case MARKDOWN_REPORT -> ReportShapes.isMarkdown(text);
      case TEST_TABLE -> ReportShapes.isTestTable(text);
      case JMH_TABLE -> ReportShapes.isJmhTable(text);
      case RESULT_PAGE -> ReportShapes.isPageWith(text, "comparedBy");
      case TREND_PAGE -> ReportShapes.isPageWith(text, "minChangePct");
      case DIAGNOSIS_PAGE -> ReportShapes.isPageWith(text, "problems");
      case LOGS_PAGE -> ReportShapes.isPageWith(text, "linesNotUnderstood");
      case JMH_JSON -> ExportShapes.isJmh(text);
      case RESULT_JSON -> ExportShapes.isResultJson(text);
      case RESULT_CSV -> ExportShapes.isResultCsv(text);
      case RESULT_JUNIT -> ExportShapes.isJUnit(text) && !ExportShapes.hasGateCase(text);
      case GATE_JUNIT -> ExportShapes.isJUnit(text) && ExportShapes.hasGateCase(text);
      case PERFDASH -> ExportShapes.isPerfdash(text);
      case BENCHMARK_ACTION -> ExportShapes.isBenchmarkAction(text);
      // more lines are a history, which one result must not replace
      case RESULT_OTAVA -> ExportShapes.isOtava(text) && text.all().lines().count() <= 2;
      case TREND_OTAVA -> ExportShapes.isOtava(text);
      case OTAVA_CONFIGURATION, CAPTURED_PROFILE, LOGS_PROFILE, SNAPSHOT_PROFILE ->
          yaml().orElseThrow().isUnedited(text);
    };
  }

  private Optional<GeneratedYaml> yaml() {
    return switch (this) {
      case OTAVA_CONFIGURATION -> Optional.of(GeneratedYaml.TREND);
      case CAPTURED_PROFILE -> Optional.of(GeneratedYaml.CAPTURE);
      case LOGS_PROFILE -> Optional.of(GeneratedYaml.LOGS);
      case SNAPSHOT_PROFILE -> Optional.of(GeneratedYaml.DIAGNOSE);
      default -> Optional.empty();
    };
  }
}
