package org.etcdbench.report.capacity;

import java.util.Optional;
import org.etcdbench.core.scenario.ByteSizes;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;

/** Names the value size for which a capacity holds. */
final class CapacityValues {
  private CapacityValues() {}

  /**
   * Returns words such as {@code 4 KiB values}; empty if the test has no single setting for the
   * size, or its name already has it.
   */
  static Optional<String> of(Scenario test, boolean namesValueSize) {
    if (test.custom() || ScenarioKey.VALUE_SIZE.of(test).isEmpty()) {
      return Optional.empty();
    }
    Data data = test.kinds().get(0).data();
    Integer least = data.leastValueBytes();
    int most = data.valueSizeBytes();
    // the first call of a mix can have another size than the one in the name
    if (namesValueSize && most == test.data().valueSizeBytes()) {
      return Optional.empty();
    }
    return Optional.of((least == null ? "" : size(least) + " to ") + size(most) + " values");
  }

  /** Not rounded, so that it matches the setting. */
  private static String size(int bytes) {
    String exact = ByteSizes.exact(bytes);
    return exact.endsWith("iB") ? Units.spaced(exact) : Units.grouped(bytes, 0) + " B";
  }
}
