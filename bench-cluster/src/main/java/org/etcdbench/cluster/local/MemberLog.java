package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Extracts the log lines that explain why a member exited.
 *
 * @param file the member's stderr
 */
public record MemberLog(Path file) {
  private static final Pattern SEVERE = Pattern.compile("\"level\":\"(error|d?panic|fatal)\"");
  private static final int SEVERE_LINES = 3;
  private static final int LAST_LINES = 8;
  private static final int MAX_LINE_CHARS = 300;

  /**
   * Returns the last error lines, without the stack trace. If there are none, returns the first and
   * last lines, because etcd reports a bad argument before its usage text.
   */
  public String telltaleLines() {
    try {
      List<String> lines = Files.readAllLines(file, StandardCharsets.UTF_8);
      List<String> severe = lines.stream().filter(line -> SEVERE.matcher(line).find()).toList();
      List<String> telltale =
          severe.isEmpty()
              ? firstAndLast(lines)
              : severe.subList(Math.max(0, severe.size() - SEVERE_LINES), severe.size());
      return String.join(
          System.lineSeparator(), telltale.stream().map(MemberLog::shortened).toList());
    } catch (IOException e) {
      return "(its log cannot be read: " + e.getMessage() + ")";
    }
  }

  private static List<String> firstAndLast(List<String> lines) {
    int more = lines.size() - 1 - LAST_LINES;
    if (more <= 1) {
      return lines;
    }
    List<String> some = new ArrayList<>();
    some.add(lines.get(0));
    some.add("(" + more + " lines omitted)");
    some.addAll(lines.subList(1 + more, lines.size()));
    return some;
  }

  private static String shortened(String line) {
    return line.substring(0, Math.min(MAX_LINE_CHARS, line.length()));
  }
}
