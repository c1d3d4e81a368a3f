package org.etcdbench.testing.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Lists the fields of JSON documents as paths, such as {@code rows[].ratio.low}. */
public final class JsonPaths {
  /** Objects whose keys are data rather than field names, such as messages and member names. */
  private static final Set<String> KEYED_BY_DATA =
      Set.of(
          "quantilesNs",
          "errorTexts",
          "metrics",
          "memberGapsMs",
          "failedWhereDown",
          "member_gaps_ms",
          "failed_where_down",
          "lost",
          "roundTripMs",
          "targets");

  private JsonPaths() {}

  /** Returns the paths that any of the documents has. A key that is data appears as {@code *}. */
  public static Set<String> of(String... documents) throws IOException {
    Set<String> paths = new TreeSet<>();
    for (String document : documents) {
      collect("", new ObjectMapper().readTree(document), paths);
    }
    return paths;
  }

  private static void collect(String path, JsonNode node, Set<String> paths) {
    if (node.isArray()) {
      node.forEach(element -> collect(path + "[]", element, paths));
    }
    boolean keyedByData = KEYED_BY_DATA.contains(path.substring(path.lastIndexOf('.') + 1));
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      String key = keyedByData ? "*" : field.getKey();
      String name = path.isEmpty() ? key : path + "." + key;
      paths.add(name);
      collect(name, field.getValue(), paths);
    }
  }
}
