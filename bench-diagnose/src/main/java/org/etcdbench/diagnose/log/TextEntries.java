package org.etcdbench.diagnose.log;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.JsonFields;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.Stamp;
import org.jspecify.annotations.Nullable;

/**
 * Reads etcd's text logs: capnslog (3.3, and the default of 3.4), the raft library's own logger
 * (3.4), and {@code --log-format=console}. The sentences are those of etcd's source.
 */
final class TextEntries {
  /** The logger name assigned to entries in etcd's own text formats. */
  static final String LOGGER = "capnslog";

  private static final Pattern CAPNSLOG =
      Pattern.compile(
          " ?(?:\\[\\S{1,80}\\.go:\\d{1,6}\\] )?([CEWNIDT]) \\| (?:([\\w./-]{1,60}): )?");
  private static final Pattern RAFT = Pattern.compile(" (INFO|WARN|ERROR|FATAL|DEBUG): ");
  private static final Pattern CONSOLE =
      Pattern.compile(
          "\\s+(debug|info|warn|error|panic|fatal)\\s+(?:([\\w-]{1,40})\\s+)?(\\S{1,200}\\.go:\\d+)\\s+");
  private static final Pattern PACKAGE = Pattern.compile("(?:etcdserver|wal|mvcc|raft|rafthttp): ");
  private static final Pattern REQUEST =
      Pattern.compile("(read-only (?:range|txn) |(?=request \"header:))request \"");
  private static final String RESULT = "\" with result \"";
  private static final String TOOK = "\" took too long (";
  private static final String SLOW_APPLY = "apply request took too long";

  /** Maps a text message and its capture groups to the equivalent JSON message and fields. */
  private record Sentence(Pattern form, String message, List<String> fields) {
    Sentence(String form, String message, String... fields) {
      this(Pattern.compile(form), message, List.of(fields));
    }
  }

  private static final List<Sentence> SENTENCES =
      List.of(
          new Sentence("apply entries took too long(?: \\[(\\S+) )?", SLOW_APPLY, "took"),
          new Sentence("sync duration of(?: (\\S+), )?", "slow fdatasync", "took"),
          new Sentence(
              "failed to send out heartbeat on time(?: \\(exceeded the (\\S+) timeout for ([^,) ]+)(?:, to (\\w+))?\\))?",
              "leader failed to send out heartbeat on time",
              "heartbeat-interval",
              "exceeded-duration",
              "to"),
          new Sentence(
              "finished scheduled compaction at(?: (\\d+) \\(took (\\S+)\\))?",
              "finished scheduled compaction",
              "compact-revision",
              "took"));

  private TextEntries() {}

  /**
   * The entry that begins at this index.
   *
   * @param fromEtcd whether the journal names etcd as the writer; capnslog omits its header there
   */
  static Optional<LogEntry> at(String line, int from, boolean fromEtcd) {
    Stamp stamp =
        Stamp.at(line, line.startsWith("raft", from) ? from + "raft".length() : from).orElse(null);
    int at = stamp == null ? from : stamp.end();
    Matcher capnslog = CAPNSLOG.matcher(line).region(at, line.length());
    if (capnslog.lookingAt()) {
      LogEntry entry = entry(stamp, level(capnslog.group(1)), line.substring(capnslog.end()));
      entry.fields().put("package", Objects.requireNonNullElse(capnslog.group(2), ""));
      return Optional.of(entry);
    }
    Matcher raft = RAFT.matcher(line).region(at, line.length());
    if (line.startsWith("raft", from) && raft.lookingAt()) {
      return Optional.of(entry(stamp, level(raft.group(1)), line.substring(raft.end())));
    }
    Matcher console = CONSOLE.matcher(line).region(at, line.length());
    if (stamp != null && console.lookingAt()) {
      return Optional.of(console(stamp, console, line));
    }
    Matcher named = PACKAGE.matcher(line).region(from, line.length());
    String sentence = line.substring(named.lookingAt() ? named.end() : from);
    LogEntry bare = entry(null, "", sentence);
    boolean known = !bare.message().equals(sentence) || sentence.startsWith("raft.node: ");
    return fromEtcd || known ? Optional.of(bare) : Optional.empty();
  }

  private static String level(String letters) {
    return switch (letters.charAt(0)) {
      case 'C', 'F' -> "fatal";
      case 'E' -> "error";
      case 'W' -> "warn";
      default -> "info";
    };
  }

  private static LogEntry console(Stamp stamp, Matcher header, String line) {
    int brace = line.indexOf("{\"", header.end());
    JsonFields json = JsonFields.at(brace < 0 ? "{}" : line, Math.max(0, brace));
    Map<String, String> fields = json.fields();
    fields.put("level", header.group(1));
    fields.put("logger", Objects.requireNonNullElse(header.group(2), ""));
    fields.put("caller", header.group(3));
    fields.put("msg", line.substring(header.end(), brace < 0 ? line.length() : brace).strip());
    return LogEntry.own(stamp, fields, !json.complete());
  }

  private static LogEntry entry(@Nullable Stamp stamp, String level, String sentence) {
    Map<String, String> fields = new HashMap<>();
    fields.put("level", level);
    fields.put("logger", LOGGER);
    fields.put("msg", sentence);
    Matcher request = REQUEST.matcher(sentence);
    if (request.lookingAt()) {
      fields.put("msg", SLOW_APPLY);
      fields.put("prefix", request.group(1));
      takeRequest(sentence.substring(request.end()), fields);
      return LogEntry.own(stamp, fields, !fields.containsKey("took"));
    }
    for (Sentence known : SENTENCES) {
      Matcher found = known.form().matcher(sentence);
      if (found.lookingAt()) {
        fields.put("msg", known.message());
        for (int i = 0; i < known.fields().size(); i++) {
          fields.put(known.fields().get(i), Objects.requireNonNullElse(found.group(i + 1), ""));
        }
        return LogEntry.own(stamp, fields, found.group(1) == null);
      }
    }
    return LogEntry.own(stamp, fields, false);
  }

  /** Searches from the end, because a key may contain the same words. */
  private static void takeRequest(String rest, Map<String, String> fields) {
    int took = rest.lastIndexOf(TOOK);
    int end = took < 0 ? rest.length() : took;
    int result = rest.lastIndexOf(RESULT, end - RESULT.length());
    fields.put("request", JsonFields.unescaped(rest.substring(0, result < 0 ? end : result)));
    if (took >= 0 && result >= 0) {
      String response = rest.substring(result + RESULT.length(), took);
      boolean failed = response.startsWith("error:");
      fields.put(
          failed ? "error" : "response", failed ? response.substring("error:".length()) : response);
    }
    int close = took < 0 ? -1 : rest.indexOf(')', took);
    if (close >= 0) {
      fields.put("took", rest.substring(took + TOOK.length(), close));
    }
  }
}
