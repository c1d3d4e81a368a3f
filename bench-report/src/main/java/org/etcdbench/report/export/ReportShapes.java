package org.etcdbench.report.export;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Recognizes reports for people by how they begin and end, so that a document that only quotes a
 * report is not taken for one. Files of earlier releases must match too.
 */
final class ReportShapes {
  /** A title, and a status such as RESULT in a column of its own. */
  private static final Pattern TERMINAL_START =
      Pattern.compile(
          "(?=.*(?:etcd|member))(?:.++\\n){1,5}\\n(?=[A-Z_ ]{14})[A-Z_]++(?: [A-Z]++)? {2,}+\\S");

  private static final String TEXT_ENVIRONMENT = "\nEnvironment\n===========\n";
  private static final Pattern TEXT_END = Pattern.compile("\\nResult:\\s(?:\\S++\\n){1,3}\\z");

  private static final Pattern MARKDOWN_START = Pattern.compile("## .++\\n\\n\\*\\*[A-Z]{2}");
  private static final String MARKDOWN_VERSION = "\n- **etcd-bench version:** ";
  private static final Pattern MARKDOWN_END =
      Pattern.compile("\\n- \\*\\*Result:\\*\\* .++\\n\\n</details>\\n\\z");

  private static final Pattern JMH_START = Pattern.compile("# |Benchmark ");
  private static final String JMH_END = "use the intervals in the summary.\n";

  private static final Pattern PAGE_START =
      Pattern.compile(
          "<!DOCTYPE html>\\n<html lang=\"en\">\\n<head>\\n(?:<meta .++\\n){0,9}"
              + "<meta name=\"generator\" content=\"etcd-bench[ \"]");
  private static final String PAGE_DATA = "<script type=\"application/json\" id=\"data\">";
  private static final String PAGE_END = "</html>\n";

  private ReportShapes() {}

  static boolean isSummary(FileText text) throws IOException {
    return text.startsWith(TERMINAL_START) && !text.all().contains(TEXT_ENVIRONMENT);
  }

  static boolean isText(FileText text) throws IOException {
    return text.startsWith(TERMINAL_START) && hasOnce(text.all(), TEXT_ENVIRONMENT, TEXT_END);
  }

  static boolean isMarkdown(FileText text) throws IOException {
    return text.startsWith(MARKDOWN_START) && hasOnce(text.all(), MARKDOWN_VERSION, MARKDOWN_END);
  }

  /** A file with the part twice is a collection of reports. */
  private static boolean hasOnce(String all, String part, Pattern end) {
    int at = all.indexOf(part);
    return at >= 0 && at == all.lastIndexOf(part) && end.matcher(all).find(at);
  }

  static boolean isTestTable(FileText text) throws IOException {
    return text.start().startsWith("> ") && TestTable.SHAPE.matcher(text.all()).matches();
  }

  static boolean isJmhTable(FileText text) throws IOException {
    return text.startsWith(JMH_START) && text.all().replace("\n# ", " ").endsWith(JMH_END);
  }

  /** Whether this is a page whose embedded JSON object has the field. */
  static boolean isPageWith(FileText text, String field) throws IOException {
    if (!text.startsWith(PAGE_START)) {
      return false;
    }
    String all = text.all();
    int data = all.indexOf(PAGE_DATA);
    return data >= 0
        && all.endsWith(PAGE_END)
        && hasField(all.substring(data + PAGE_DATA.length()), field);
  }

  private static boolean hasField(String json, String field) throws IOException {
    try (JsonParser parser = new JsonMapper().createParser(json)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        if (parser.currentName().equals(field)) {
          return true;
        }
        parser.nextToken();
        parser.skipChildren();
      }
      return false;
    } catch (JsonProcessingException e) {
      return false;
    }
  }
}
