package org.etcdbench.core.result.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Upgrades older results to the current schema. Recorded values stay unchanged, and unrecorded ones
 * stay absent.
 */
final class SchemaUpgrade {
  private SchemaUpgrade() {}

  /** Upgrades the tree in place, leaving malformed parts untouched. */
  static void apply(JsonNode root, int fromVersion) {
    if (fromVersion < 2) {
      toVersion2(root);
    }
    if (fromVersion < 3) {
      toVersion3(root);
    }
    if (fromVersion < 4 && root instanceof ObjectNode fields) {
      // Version 4 only added optional imported rows.
      fields.put("schemaVersion", 4);
    }
  }

  /** Version 1 had one driver for all scenarios, and never trimmed an iteration. */
  private static void toVersion2(JsonNode root) {
    JsonNode driver = root.path("environment").path("driver");
    for (JsonNode row : root.path("scenarios")) {
      if (row.path("scenario") instanceof ObjectNode scenario && driver.isTextual()) {
        scenario.set("driver", driver);
      }
      for (JsonNode run : row.path("runs")) {
        for (JsonNode iteration : run.path("iterations")) {
          if (iteration instanceof ObjectNode fields) {
            fields.put("trimmedNs", 0);
          }
        }
      }
    }
    if (root instanceof ObjectNode fields) {
      fields.put("schemaVersion", 2);
    }
  }

  /** Version 2 had no observations, and stored member statuses instead of cluster snapshots. */
  private static void toVersion3(JsonNode root) {
    for (JsonNode row : root.path("scenarios")) {
      for (JsonNode run : row.path("runs")) {
        if (run instanceof ObjectNode fields) {
          toSnapshot(fields, "before");
          toSnapshot(fields, "after");
        }
      }
    }
    if (root instanceof ObjectNode fields) {
      fields.put("schemaVersion", 3);
    }
  }

  private static void toSnapshot(ObjectNode run, String field) {
    if (run.path(field) instanceof ArrayNode members) {
      ObjectNode snapshot = run.objectNode();
      snapshot.set("members", members);
      snapshot.putArray("others");
      snapshot.put("notHashed", "");
      run.set(field, snapshot);
    }
  }
}
