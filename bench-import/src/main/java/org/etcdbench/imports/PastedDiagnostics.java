package org.etcdbench.imports;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Removes what notes have about the cluster itself: etcdctl's status, health and members, and
 * etcd's log. Those lines have no results, but look like tables and titles.
 */
final class PastedDiagnostics {
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?!##).*etcdctl\\b.* (?:endpoint (?:status|health|hashkv)|member list|alarm list)\\b");

  /** A line of etcd's log, as JSON or in the format of 3.3, after any prefix. */
  private static final Pattern LOG =
      Pattern.compile("\\{\"level\":\"[a-z]+\",\"ts\":|:\\d\\d\\.\\d{6} [DINWEC] \\| ");

  /** Headings that only the tables of etcdctl and of its wrappers have. */
  private static final Pattern HEADER =
      Pattern.compile(
          "(?i)raft (?:term|index)|peer (?:addrs|urls)|^\\W*endpoint\\W+(?:id\\W+version|health\\W+took|hash)\\b");

  private static final String ID = "\\b[0-9a-f]{12,16}\\b";

  /** A line of {@code endpoint status}, {@code member list} or {@code endpoint health}. */
  private static final Pattern SIMPLE =
      Pattern.compile(
          "\\s*+(?:\\S++ "
              + ID
              + ", \\d\\.\\d|"
              + ID
              + "(?:, (?:un)?started, |: name=)|\\S++ is (?:un)?healthy: |memberID:\\d+ alarm:"
              + "|\\[\\{\"[Ee]ndpoint\":|\\{\"header\":\\{\"cluster_id\":)");

  private static final Pattern MEMBER = Pattern.compile(ID + "|:\\d{4,5}\\b");
  private static final Pattern RULE = Pattern.compile("[\\s>|+:=\u2500-\u257f-]++");
  private static final CharMatcher BAR = CharMatcher.anyOf("|\u2502");
  private static final Splitter CELLS = Splitter.onPattern("[|\u2502,;\t]| {2,}");

  private PastedDiagnostics() {}

  /**
   * Returns as many lines, with blank ones in place of the removed, and reports etcdctl's output.
   *
   * @throws ImportException if the file has nothing else
   */
  static List<String> removed(String file, List<String> written, Notes notes)
      throws ImportException {
    List<String> lines = new ArrayList<>(written);
    int first = 0;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (isHeader(line)) {
        removeTable(lines, i);
      } else if (SIMPLE.matcher(line).lookingAt()) {
        lines.set(i, "");
      } else {
        lines.set(i, LOG.matcher(line).find() || isCommand(line) ? "" : line);
        continue;
      }
      first = first == 0 ? i + 1 : first;
    }
    if (!lines.equals(written) && lines.stream().allMatch(String::isBlank)) {
      throw new ImportException(
          file, "has the state of a cluster, but no results; pass it to the diagnose command");
    }
    if (first > 0) {
      notes.warn(file + ", line " + first + ": skipped etcdctl's output; diagnose reads it");
    }
    return lines;
  }

  /** A line may have a benchmark too, as in {@code etcdctl member list; etcdctl check perf}. */
  private static boolean isCommand(String line) {
    return line.contains("etcdctl")
        && COMMAND.matcher(line).lookingAt()
        && !line.contains("perf")
        && BenchmarkCall.on(line).isEmpty();
  }

  private static boolean isHeader(String line) {
    return HEADER.matcher(line).find() && CELLS.splitToList(line).size() > 2 && !namesFigure(line);
  }

  private static boolean namesFigure(String line) {
    return CELLS.splitToStream(line).map(Headings::of).anyMatch(Column.Figure.class::isInstance);
  }

  private static void removeTable(List<String> lines, int header) {
    int bars = BAR.countIn(lines.get(header));
    if (header > 0 && RULE.matcher(lines.get(header - 1)).matches()) {
      lines.set(header - 1, "");
    }
    lines.set(header, "");
    for (int i = header + 1; i < lines.size() && continues(lines.get(i), bars); i++) {
      lines.set(i, "");
    }
  }

  /** Users replace addresses and IDs, so the cells of a drawn table may hold anything. */
  private static boolean continues(String line, int bars) {
    return RULE.matcher(line).matches()
        || (bars == 0
            ? MEMBER.matcher(line).find() && BenchmarkCall.on(line).isEmpty()
            : BAR.countIn(line) == bars && !namesFigure(line));
  }
}
