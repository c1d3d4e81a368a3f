package org.etcdbench.diagnose.capture;

import java.util.Collections;
import java.util.List;

/** Statistics of sampled value sizes, in bytes. */
record ValueSizes(int count, double mean, int median, int p90, int largest) {

  /** Summarizes a non-empty list of sizes. */
  static ValueSizes of(List<Integer> sizes) {
    List<Integer> sorted = sizes.stream().sorted().toList();
    return new ValueSizes(
        sorted.size(),
        sorted.stream().mapToInt(Integer::intValue).average().orElseThrow(),
        at(sorted, 50),
        at(sorted, 90),
        Collections.max(sorted));
  }

  /** Returns the nearest-rank percentile. */
  private static int at(List<Integer> sorted, int percent) {
    return sorted.get((sorted.size() * percent + 99) / 100 - 1);
  }
}
