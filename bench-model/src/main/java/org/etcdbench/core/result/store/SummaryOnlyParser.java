package org.etcdbench.core.result.store;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Parses {@code run.json} into a tree, skipping large fields to save time and memory. Skipped
 * fields are checked only for syntax. Of the runs, it keeps the members' IDs.
 */
final class SummaryOnlyParser {
  private static final Set<String> SKIPPED_FIELDS =
      Set.of("histogram", "cause", "atStop", "droppedRuns");

  /** The field that replaces the runs of a test, and that a summary has for all tests. */
  static final String MEMBER_IDS = "memberIds";

  /** The latency in a step of a disturbance, which cannot be read without its histogram. */
  private static final String WHOLE_FIELD = "probeReads";

  private final ObjectReader reader;

  SummaryOnlyParser(ObjectReader reader) {
    // Values are read from the middle of the document, so trailing tokens are expected.
    this.reader = reader.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  }

  /** Parses a single JSON value. Returns a missing node for empty input. */
  JsonNode read(InputStream content) throws IOException {
    try (JsonParser parser = reader.createParser(content)) {
      if (parser.nextToken() == null) {
        return MissingNode.getInstance();
      }
      JsonNode root = value(parser);
      if (parser.nextToken() != null) {
        throw new JsonParseException(parser, "unexpected content after the result");
      }
      return root;
    }
  }

  private JsonNode value(JsonParser parser) throws IOException {
    if (parser.currentToken() == JsonToken.START_OBJECT) {
      return object(parser);
    }
    if (parser.currentToken() == JsonToken.START_ARRAY) {
      return array(parser);
    }
    return reader.readTree(parser);
  }

  private JsonNode object(JsonParser parser) throws IOException {
    ObjectNode object = (ObjectNode) reader.createObjectNode();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      if (name.equals("runs")) {
        memberIds(parser).forEach(object.putArray(MEMBER_IDS)::add);
      } else if (SKIPPED_FIELDS.contains(name)) {
        parser.skipChildren();
      } else {
        object.set(name, WHOLE_FIELD.equals(name) ? reader.readTree(parser) : value(parser));
      }
    }
    return object;
  }

  /** Skips an array of runs, and returns the IDs of the members before each of them. */
  private Set<String> memberIds(JsonParser parser) throws IOException {
    Set<String> ids = new HashSet<>();
    if (parser.currentToken() != JsonToken.START_ARRAY) {
      parser.skipChildren();
      return ids;
    }
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      if (parser.currentToken() != JsonToken.START_OBJECT) {
        parser.skipChildren();
        continue;
      }
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        parser.nextToken();
        if (name.equals("before")) {
          addMemberIds(reader.readTree(parser), ids);
        } else {
          parser.skipChildren();
        }
      }
    }
    return ids;
  }

  /** Before schema 3, a snapshot is an array of members. One that did not answer has no ID. */
  private static void addMemberIds(JsonNode snapshot, Set<String> ids) {
    List<JsonNode> lists =
        snapshot.isArray()
            ? List.of(snapshot)
            : List.of(
                snapshot.path("members"), snapshot.path("others"), snapshot.path("memberList"));
    lists.forEach(members -> members.forEach(member -> ids.add(member.path("id").asText())));
    ids.remove("");
  }

  private JsonNode array(JsonParser parser) throws IOException {
    ArrayNode array = (ArrayNode) reader.createArrayNode();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      array.add(value(parser));
    }
    return array;
  }
}
