package org.etcdbench.report.export;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Conventions for the fields of JSON output. */
public final class JsonFields {
  private JsonFields() {}

  public static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** Returns null for NaN and infinities, which JSON cannot represent. */
  public static @Nullable Double finite(double value) {
    return Double.isFinite(value) ? value : null;
  }

  /** Adds an array with one object per item. */
  public static <T> void array(
      ObjectNode parent, String name, List<T> items, BiConsumer<ObjectNode, T> fill) {
    ArrayNode array = parent.putArray(name);
    items.forEach(item -> fill.accept(array.addObject(), item));
  }

  /** Adds an object for the item, or null if it is absent. */
  public static <T> void objectOrNull(
      ObjectNode parent, String name, Optional<T> item, BiConsumer<ObjectNode, T> fill) {
    item.ifPresentOrElse(
        one -> fill.accept(parent.putObject(name), one), () -> parent.putNull(name));
  }
}
