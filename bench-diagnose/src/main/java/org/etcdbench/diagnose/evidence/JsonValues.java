package org.etcdbench.diagnose.evidence;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds JSON values that begin a line, among prompts and error messages. Stateful. */
final class JsonValues {
  private static final JsonMapper MAPPER = new JsonMapper();

  /** fio prints about 10 KB for each job. */
  private static final int MAX_CHARS = 4 << 20;

  /** The keys that show that invalid JSON was meant as evidence. */
  private static final Pattern EVIDENCE =
      Pattern.compile(
          "\"(?:Endpoint|peerURLs|fio version)\"\\s*:|\"endpoint\"\\s*:[^{}]{0,400}\"health\"");

  private final StringBuilder text = new StringBuilder();
  private int depth;
  private boolean relevant;
  private boolean sawInvalid;

  /** Whether a value that looked like evidence could not be parsed. */
  boolean sawInvalid() {
    return sawInvalid;
  }

  /**
   * Reads a line without its indent, and returns the values that it completes.
   *
   * @param hasSign whether the line has a key of etcdctl or fio; other values are not parsed
   */
  List<JsonNode> read(String line, boolean hasSign) {
    char first = line.charAt(0);
    char last = line.charAt(line.length() - 1);
    boolean opens = first == '{' || first == '[';
    if (depth > 0 && (!fits(first, opens) || text.length() > MAX_CHARS)) {
      end();
    }
    if (depth == 0 && !(opens && (hasSign || last == '{' || last == '[' || last == ','))) {
      return List.of();
    }
    relevant |= hasSign;
    text.append(line).append('\n');
    depth = Math.max(0, depth + depthChange(line));
    return depth > 0 ? List.of() : parse();
  }

  /** Whether a line with this start can continue the value. */
  private boolean fits(char first, boolean opens) {
    return opens
        ? "[,:".indexOf(text.charAt(text.length() - 2)) >= 0
        : "\"]},-0123456789tfn".indexOf(first) >= 0;
  }

  private static int depthChange(String line) {
    int change = 0;
    boolean quoted = false;
    boolean escaped = false;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      quoted ^= c == '"' && !escaped;
      escaped = c == '\\' && !escaped;
      if (!quoted) {
        change += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
      }
    }
    return change;
  }

  private List<JsonNode> parse() {
    List<JsonNode> values = new ArrayList<>();
    if (relevant) {
      try (JsonParser parser = MAPPER.createParser(text.toString())) {
        while (parser.nextToken() != null) {
          values.add(MAPPER.readTree(parser));
        }
      } catch (IOException e) {
        // a prompt may follow a value in the same line
        relevant = values.isEmpty();
        end();
      }
    }
    relevant = false;
    end();
    return values;
  }

  /** Drops a value that is incomplete. */
  void end() {
    sawInvalid |= relevant && EVIDENCE.matcher(text).find();
    text.setLength(0);
    depth = 0;
    relevant = false;
  }
}
