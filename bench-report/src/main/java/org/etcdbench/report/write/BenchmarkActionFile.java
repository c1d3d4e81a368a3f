package org.etcdbench.report.write;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An input file for github-action-benchmark's {@code customBiggerIsBetter} or {@code
 * customSmallerIsBetter} tool. All entries must improve in the same direction. The action compares
 * entries by name with an earlier commit, and rejects an empty file.
 *
 * @param entries in display order
 */
public record BenchmarkActionFile(List<Entry> entries) {

  public BenchmarkActionFile {
    entries = List.copyOf(entries);
  }

  /**
   * One figure.
   *
   * @param name must be stable across commits
   * @param value must be finite
   * @param range the uncertainty in the value's unit, such as {@code ± 2.5}; null if unknown
   * @param extra additional text for the chart; null for none
   */
  public record Entry(
      String name, String unit, double value, @Nullable String range, @Nullable String extra) {
    public Entry {
      Objects.requireNonNull(name, "name is null");
      Objects.requireNonNull(unit, "unit is null");
      if (!Double.isFinite(value)) {
        throw new IllegalArgumentException("value must be finite, got: " + value);
      }
    }
  }

  public void write(Appendable out) throws IOException {
    ArrayNode array = JsonNodeFactory.instance.arrayNode();
    for (Entry entry : entries) {
      ObjectNode object = array.addObject();
      object.put("name", entry.name());
      object.put("unit", entry.unit());
      object.put("value", entry.value());
      if (entry.range() != null) {
        object.put("range", entry.range());
      }
      if (entry.extra() != null) {
        object.put("extra", entry.extra());
      }
    }
    JsonText.write(array, out);
  }
}
