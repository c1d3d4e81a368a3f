package org.etcdbench.report.export;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Recognizes exports. Other programs write the same formats, so each check needs something that
 * only etcd-bench puts there. Files of earlier releases must match too.
 */
final class ExportShapes {
  /** JMH itself gives the path of the JVM. */
  private static final Pattern JMH_START =
      Pattern.compile(
          "\\[\\s*+(?:]\\s*+\\z|\\{\\s++\"jmhVersion\" : .++\\s++\"benchmark\" : \"etcd\\..++"
              + "(?:\\n.++){0,5}\\s++\"jvm\" : \"java\",)");

  private static final Pattern RESULT_JSON_START =
      Pattern.compile(
          "\\{\\n  \"format_version\": \\d++,\\n  \"id\": (?:.++\\n){1,20}  \"etcd_version\": ");

  /** Tables that users keep by hand have the first 11 columns too. */
  private static final int MIN_CSV_COLUMNS = CsvFormat.headings().indexOf("etcd_version") + 1;

  private static final Pattern JUNIT_START =
      Pattern.compile("<\\?xml .++\\n<testsuite name=\"etcd-bench [^\"]*+\" tests=");

  private static final Pattern PERFDASH_START =
      Pattern.compile("\\{\\n  \"version\": \"v1\",\\n  \"dataItems\": \\[");

  private static final Pattern ACTION_START = Pattern.compile("\\[\\s*+(?:]|\\{\\s++\"name\": )");
  private static final Pattern ACTION_EXTRA = Pattern.compile("runs: \\d++, etcd: ");

  private static final Pattern OTAVA_START =
      Pattern.compile("time,id,etcd_version,tool_version[,\\n]");

  private ExportShapes() {}

  static boolean isJmh(FileText text) {
    return text.startsWith(JMH_START);
  }

  static boolean isResultJson(FileText text) {
    return text.startsWith(RESULT_JSON_START);
  }

  /** Earlier releases wrote fewer columns. An unknown column was added by the user. */
  static boolean isResultCsv(FileText text) {
    List<String> header = List.of(text.start().lines().findFirst().orElse("").split(",", -1));
    return header.size() >= MIN_CSV_COLUMNS
        && header
            .subList(0, MIN_CSV_COLUMNS)
            .equals(CsvFormat.headings().subList(0, MIN_CSV_COLUMNS))
        && header.stream().allMatch(CsvFormat::isHeading);
  }

  static boolean isJUnit(FileText text) throws IOException {
    return text.startsWith(JUNIT_START) && text.all().endsWith("</testsuite>\n");
  }

  static boolean hasGateCase(FileText junit) throws IOException {
    return junit.all().contains("<testcase classname=\"etcd-bench.gate.");
  }

  /** etcd's own tool labels an item only with its operation. */
  static boolean isPerfdash(FileText text) throws IOException {
    return text.startsWith(PERFDASH_START)
        && allMatch(text, "/dataItems", item -> item.path("labels").has("driver"));
  }

  static boolean isBenchmarkAction(FileText text) throws IOException {
    return text.startsWith(ACTION_START)
        && allMatch(
            text, "", entry -> ACTION_EXTRA.matcher(entry.path("extra").asText()).lookingAt());
  }

  static boolean isOtava(FileText text) {
    return text.startsWith(OTAVA_START);
  }

  private static boolean allMatch(FileText text, String array, Predicate<JsonNode> own)
      throws IOException {
    try {
      return JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build()
          .readTree(text.all())
          .at(array)
          .valueStream()
          .allMatch(own);
    } catch (JsonProcessingException e) {
      return false;
    }
  }
}
