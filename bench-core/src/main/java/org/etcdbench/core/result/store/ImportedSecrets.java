package org.etcdbench.core.result.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.stream.Stream;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.result.BenchResult;

/**
 * Redacts an imported result, any of whose texts can quote the user's files. Stored results are
 * redacted when they are read, because they may hold secrets.
 */
public final class ImportedSecrets {
  private ImportedSecrets() {}

  /** Returns the result without secrets. A result that was measured is returned as it is. */
  public static BenchResult hiddenIn(BenchResult result) {
    if (!result.imported() || !hasSecrets(result.profile())) {
      return result;
    }
    try {
      JsonNode tree = RunJson.MAPPER.valueToTree(result);
      return RunJson.MAPPER.treeToValue(hidden("", tree), BenchResult.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot redact result " + result.id(), e);
    }
  }

  /** All other texts derive from these. A secret may be hidden here, and still be in a row. */
  private static boolean hasSecrets(BenchResult.ProfileSource source) {
    return Stream.concat(Stream.of(source.text()), source.overrides().stream())
        .anyMatch(text -> Secrets.UNKNOWN.hidden(text).contains(Secrets.HIDDEN));
  }

  private static JsonNode hidden(String field, JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.properties().forEach(one -> one.setValue(hidden(one.getKey(), one.getValue())));
    } else if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, hidden(field, array.get(i)));
      }
    } else if (node.isTextual()) {
      String text = node.textValue();
      // a variant is part of its test's ID
      return TextNode.valueOf(
          field.equals("variant") ? Secrets.hiddenInLabel(text) : Secrets.UNKNOWN.hidden(text));
    }
    return node;
  }
}
