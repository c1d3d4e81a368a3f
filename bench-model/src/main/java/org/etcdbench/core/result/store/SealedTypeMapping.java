package org.etcdbench.core.result.store;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Deserializes sealed types, choosing the subtype by a field that is unique to it. */
final class SealedTypeMapping {
  private SealedTypeMapping() {}

  /** Registers two subtypes, chosen by the presence of {@code field}. */
  static <T> void add(
      SimpleModule module,
      Class<T> family,
      String field,
      Class<? extends T> withIt,
      Class<? extends T> without) {
    add(module, family, Map.of(field, withIt), without);
  }

  /** Registers subtypes by their unique fields, with {@code without} as the fallback. */
  static <T> void add(
      SimpleModule module,
      Class<T> family,
      Map<String, ? extends Class<? extends T>> byField,
      Class<? extends T> without) {
    module.addDeserializer(family, new Reader<>(family, byField, without));
  }

  private static final class Reader<T> extends StdDeserializer<T> {
    private final transient Map<String, Class<? extends T>> byField;
    private final Class<? extends T> without;

    Reader(
        Class<T> family,
        Map<String, ? extends Class<? extends T>> byField,
        Class<? extends T> without) {
      super(family);
      this.byField = new LinkedHashMap<>(byField);
      this.without = without;
    }

    @Override
    public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
      JsonNode node = context.readTree(parser);
      Class<? extends T> type = without;
      for (Map.Entry<String, Class<? extends T>> member : byField.entrySet()) {
        if (node.has(member.getKey())) {
          type = member.getValue();
        }
      }
      return context.readTreeAsValue(node, type);
    }
  }
}
