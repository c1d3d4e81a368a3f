package org.etcdbench.core.diagnosis.internal.evidence;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds JSON values in pasted output, among prompts and error messages. */
final class EmbeddedJson {
  private static final JsonMapper MAPPER = new JsonMapper();
  private static final Pattern START = Pattern.compile("(?m)^[ \\t]{0,40}(?=\\{|\\[\\s{0,100}\\{)");

  /** Each failure may scan the rest of the text, so this bounds the time. */
  private static final int MAX_FAILURES = 20;

  private EmbeddedJson() {}

  /**
   * The objects that begin a line after any indent, and those in arrays that do. Invalid JSON is
   * skipped.
   */
  static List<JsonNode> objects(String text) {
    List<JsonNode> objects = new ArrayList<>();
    char[] chars = text.toCharArray();
    Matcher start = START.matcher(text);
    int failures = 0;
    for (int at = 0; failures < MAX_FAILURES && at < chars.length && start.find(at); ) {
      at = start.end() + 1;
      try (JsonParser parser =
          MAPPER.createParser(chars, start.end(), chars.length - start.end())) {
        JsonNode value = MAPPER.readTree(parser);
        (value.isArray() ? value : List.of(value)).forEach(objects::add);
        at = Math.max(at, start.end() + (int) parser.currentLocation().getCharOffset());
      } catch (IOException e) {
        failures++;
      }
    }
    return objects;
  }
}
