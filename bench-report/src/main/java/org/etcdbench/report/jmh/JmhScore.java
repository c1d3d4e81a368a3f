package org.etcdbench.report.jmh;

import java.util.List;
import java.util.Objects;
import org.etcdbench.report.stats.Sample;

/**
 * A JMH metric, with one score per iteration of each fork. The overall score is their mean (JMH's
 * AVG policy).
 *
 * @param unit such as {@code ops/s}
 * @param rawData scores by fork and iteration; forks may differ in length
 */
record JmhScore(String unit, List<List<Double>> rawData) {
  JmhScore {
    Objects.requireNonNull(unit, "unit is null");
    rawData = rawData.stream().map(List::copyOf).toList();
  }

  /** The scores of all forks, as JMH pools them. */
  Sample pooled() {
    return Sample.pooled(rawData);
  }
}
