package org.etcdbench.core.profile;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the tree of a YAML document whose top level is a map. */
final class YamlTree {
  /** Generous for real profiles, but low enough to prevent a stack overflow. */
  private static final int MAX_DEPTH = 50;

  /** Limits alias expansion: a few lines of nested aliases can produce billions of values. */
  private static final int MAX_ALIASED_VALUES = 50_000;

  /** A long text counts as several values. */
  private static final int CHARS_PER_VALUE = 50;

  private static final String MERGE_KEY = "<<";

  private final String file;
  private final Problems problems;
  private final AnchorParser parser;
  private final Map<String, Anchored> anchors = new HashMap<>();

  /** Number of values read so far, with aliases expanded. */
  private long values;

  private long aliasedValues;

  private record Anchored(Node node, long values) {}

  private YamlTree(String file, Problems problems, AnchorParser parser) {
    this.file = file;
    this.problems = problems;
    this.parser = parser;
  }

  /**
   * Parses a profile into a tree.
   *
   * @param problems collects recoverable errors, such as duplicate keys
   * @throws ProfileException if the text is not one YAML document with a map at its top, or its
   *     aliases expand too far
   */
  static MapNode parse(String file, String text, Problems problems) {
    try (AnchorParser parser = AnchorParser.of(text, MAX_DEPTH)) {
      return new YamlTree(file, problems, parser).document();
    } catch (JsonProcessingException e) {
      throw YamlSyntaxError.of(file, e);
    } catch (IOException e) {
      throw new UncheckedIOException("unexpected error while reading an in-memory profile", e);
    }
  }

  private MapNode document() throws IOException {
    JsonToken first = parser.nextToken();
    if (first == null || first == JsonToken.VALUE_NULL) {
      throw new ProfileException(
          SourceLocation.of(file),
          "the profile is empty; it must contain at least the scenarios key");
    }
    Node root = node(first);
    if (parser.nextToken() != null) {
      throw new ProfileException(
          here(), "a profile must be a single YAML document, but a second document starts here");
    }
    if (root instanceof MapNode map) {
      // Drop x- keys, which only hold anchors, as in Compose files.
      return new MapNode(
          map.place(),
          map.entries().stream().filter(entry -> !entry.key().startsWith("x-")).toList());
    }
    throw new ProfileException(
        root.place(),
        "the top level must be a map with keys such as scenarios, got: " + root.kind());
  }

  private Node node(JsonToken token) throws IOException {
    if (token.isScalarValue() && parser.isCurrentAlias()) {
      return aliased(parser.getText());
    }
    String anchor = parser.anchor();
    long before = values++;
    Node node =
        token == JsonToken.START_OBJECT
            ? map()
            : token == JsonToken.START_ARRAY ? list() : scalar(token);
    if (anchor != null) {
      anchors.put(anchor, new Anchored(node, values - before));
    }
    return node;
  }

  private ScalarNode scalar(JsonToken token) throws IOException {
    values += parser.getTextLength() / CHARS_PER_VALUE;
    return new ScalarNode(here(), parser.getText(), token == JsonToken.VALUE_NULL);
  }

  private Node aliased(String name) {
    Anchored anchored = anchors.get(name);
    if (anchored == null) {
      throw new ProfileException(
          here(),
          "*" + name + " has no anchor; define &" + name + " on a value that ends before it");
    }
    values += anchored.values();
    aliasedValues += anchored.values();
    if (aliasedValues > MAX_ALIASED_VALUES) {
      throw new ProfileException(
          here(),
          "aliases expand to more than "
              + MAX_ALIASED_VALUES
              + " values; use fewer aliases inside anchored values");
    }
    return anchored.node();
  }

  /** Resolves {@code <<} as in YAML 1.1: own keys win, then earlier merged maps. */
  private MapNode merged(MapNode own) {
    Map<String, MapNode.Entry> entries = new LinkedHashMap<>();
    own.entries().forEach(entry -> entries.put(entry.key(), entry));
    MapNode.Entry merge = entries.remove(MERGE_KEY);
    if (merge == null) {
      return own;
    }
    for (Node source :
        merge.value() instanceof ListNode list ? list.items() : List.of(merge.value())) {
      if (source instanceof MapNode map) {
        map.entries().forEach(entry -> entries.putIfAbsent(entry.key(), entry));
      } else {
        problems.add(merge.place(), "<< must name a map or a list of maps, got: " + source.kind());
      }
    }
    return new MapNode(own.place(), List.copyOf(entries.values()));
  }

  private MapNode map() throws IOException {
    SourceLocation place = here();
    Map<String, MapNode.Entry> entries = new HashMap<>();
    List<MapNode.Entry> ordered = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String key = parser.currentName();
      SourceLocation keyPlace = here();
      MapNode.Entry entry = new MapNode.Entry(key, keyPlace, node(parser.nextToken()));
      MapNode.Entry earlier = entries.putIfAbsent(key, entry);
      if (earlier == null) {
        ordered.add(entry);
      } else {
        problems.add(
            keyPlace,
            "duplicate key '" + key + "', first defined on line " + earlier.place().major());
      }
    }
    return merged(new MapNode(place, ordered));
  }

  private ListNode list() throws IOException {
    SourceLocation place = here();
    List<Node> items = new ArrayList<>();
    for (JsonToken t = parser.nextToken(); t != JsonToken.END_ARRAY; t = parser.nextToken()) {
      items.add(node(t));
    }
    return new ListNode(place, items);
  }

  private SourceLocation here() {
    JsonLocation location = parser.currentTokenLocation();
    return SourceLocation.inFile(file, location.getLineNr(), location.getColumnNr());
  }
}
