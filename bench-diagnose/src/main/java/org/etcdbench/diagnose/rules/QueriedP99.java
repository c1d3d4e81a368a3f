package org.etcdbench.diagnose.rules;

import java.util.Collection;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.verdict.cause.LatencyMetric;

/**
 * A p99 that the user queried from Prometheus, and pasted into a file.
 *
 * @param ms as Prometheus interpolated it within a bucket
 */
public record QueriedP99(LatencyMetric metric, String member, double ms) {
  /** Judges each p99 by its bucket, like that of a dump. */
  public static void check(Collection<QueriedP99> all, Conclusions found) {
    LatencyRules rules = new LatencyRules();
    for (QueriedP99 one : all) {
      rules.add(
          one.metric,
          one.member,
          one.metric.bucketOf(one.ms),
          "(the query gave " + Units.time(one.ms) + ")");
    }
    rules.report(found);
  }
}
