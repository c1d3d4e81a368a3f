package org.etcdbench.core.scenario.setting;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The {@code value-size} setting: one size, or a range such as {@code 1KiB..64KiB}.
 *
 * @param minBytes the lower end of the range; null for a fixed size
 * @param maxBytes the upper end of the range, or the fixed size
 */
public record ValueSize(@Nullable Integer minBytes, int maxBytes) {
  /** The size for operations that have no values. */
  public static final ValueSize NONE = new ValueSize(null, 0);

  private static final Pattern RANGE = Pattern.compile("(.+?)\\s*\\.\\.\\s*(.+)");

  public static ValueSize of(Data data) {
    return new ValueSize(data.leastValueBytes(), data.valueSizeBytes());
  }

  static ValueSize parse(String name, String text) {
    Matcher range = RANGE.matcher(text);
    ValueSize size =
        range.matches()
            ? new ValueSize(Values.bytes(name, range.group(1)), Values.bytes(name, range.group(2)))
            : new ValueSize(null, Values.bytes(name, text));
    // The Data constructor checks the bounds.
    var unused = size.data(1, 1, KeyOrder.SEQUENTIAL, 1);
    return size;
  }

  /** Throws if a scenario would reject a list of this many such values. */
  public void checkList(int limit) {
    var unused =
        new ScenarioBuilder()
            .operation(Operation.LIST)
            .consistency(Consistency.SERIALIZABLE)
            .data(data(8, limit, KeyOrder.SEQUENTIAL, 1))
            .limit(limit)
            .build();
  }

  public Data data(int keySizeBytes, long keySpace, KeyOrder order, long seed) {
    return new Data(keySizeBytes, maxBytes, keySpace, order, seed, minBytes, null, null, null);
  }
}
