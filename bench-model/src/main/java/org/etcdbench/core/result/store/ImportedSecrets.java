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
import java.util.stream.Stream;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.result.BenchResult;

/**
 * Redacts an imported result, any of whose texts can quote the user's files. Stored results are
 * redacted when they are read, because they may hold secrets.
 */
final class ImportedSecrets {
  /** The redacted form of each variant. */
  private final Map<String, String> variants = new HashMap<>();

  private final Multiset<String> redactedVariants = HashMultiset.create();

  private ImportedSecrets() {}

  /** Returns the result without secrets. A result that was measured is returned as it is. */
  static BenchResult hiddenIn(BenchResult result) {
    if (!result.imported() || !hasSecrets(result.profile())) {
      return result;
    }
    try {
      JsonNode tree = RunJson.MAPPER.valueToTree(result);
      return RunJson.MAPPER.treeToValue(new ImportedSecrets().hidden("", tree), BenchResult.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot redact result " + result.id(), e);
    }
  }

  /** All other texts derive from these. A secret may be hidden here, and still be in a row. */
  private static boolean hasSecrets(BenchResult.ProfileSource source) {
    return Stream.concat(Stream.of(source.text()), source.overrides().stream())
        .anyMatch(text -> Secrets.UNKNOWN.hidden(text).contains(Secrets.HIDDEN));
  }

  private JsonNode hidden(String field, JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.properties().forEach(one -> one.setValue(hidden(one.getKey(), one.getValue())));
    } else if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, hidden(field, array.get(i)));
      }
    } else if (node.isTextual()) {
      String text = node.textValue();
      return TextNode.valueOf(
          field.equals("variant")
              ? variants.computeIfAbsent(text, this::distinct)
              : Secrets.UNKNOWN.hidden(text));
    }
    return node;
  }

  /** A variant is part of its test's ID, so those that differ only in a password are numbered. */
  private String distinct(String variant) {
    String shown = Secrets.hiddenInLabel(variant);
    int earlier = redactedVariants.add(shown, 1);
    return earlier == 0 ? shown : shown + " (" + (earlier + 1) + ")";
  }
}
