package org.etcdbench.core.result.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.HashMap;
import java.util.Map;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.result.BenchResult;

/**
 * Redacts the fields of an imported result, which can quote the user's files. Stored results are
 * redacted when they are read, because they may hold secrets.
 */
final class ImportedSecrets {
  /** The redacted form of each variant. */
  private final Map<String, String> variants = new HashMap<>();

  private final Multiset<String> redactedVariants = HashMultiset.create();

  /** The redacted form of each other text, since most are repeated in every row. */
  private final Map<String, String> names = new HashMap<>();

  private boolean found;

  private ImportedSecrets() {}

  /** Returns the result without secrets. A result that was measured is returned as it is. */
  static BenchResult hiddenIn(BenchResult result) {
    if (!result.imported()) {
      return result;
    }
    ImportedSecrets secrets = new ImportedSecrets();
    JsonNode tree = secrets.hidden("", RunJson.MAPPER.valueToTree(result));
    try {
      return secrets.found ? RunJson.MAPPER.treeToValue(tree, BenchResult.class) : result;
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot redact result " + result.id(), e);
    }
  }

  private JsonNode hidden(String field, JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.properties().forEach(one -> one.setValue(hidden(one.getKey(), one.getValue())));
    } else if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, hidden(field, array.get(i)));
      }
    } else if (node.isTextual()) {
      String shown = hiddenText(field, node.textValue());
      found |= !shown.equals(node.textValue());
      return TextNode.valueOf(shown);
    }
    return node;
  }

  /** A finding may quote another tool's error. Other fields hold names and paths. */
  private String hiddenText(String field, String text) {
    return switch (field) {
      case "variant" -> variants.computeIfAbsent(text, this::distinct);
      case "message" -> Secrets.hiddenInQuote(text);
      case "overrides" -> Secrets.hiddenInOverride(text);
      default -> names.computeIfAbsent(text, Secrets::hiddenInMessage);
    };
  }

  /** A variant is part of its test's ID, so those that differ only in a password are numbered. */
  private String distinct(String variant) {
    String shown = Secrets.hiddenInLabel(variant);
    int earlier = redactedVariants.add(shown, 1);
    return earlier == 0 ? shown : shown + " (" + (earlier + 1) + ")";
  }
}
