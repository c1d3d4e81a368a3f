package org.etcdbench.report.compare;

import java.util.Optional;
import org.etcdbench.core.result.ScenarioResult;

/** Says which part of the mean response time grew most from one row to another. */
public final class Growth {
  private Growth() {}

  /**
   * Returns text such as {@code mean latency +3.1 ms, of which 1.3 ms WAL sync}; empty if member
   * metrics are missing or the mean did not grow.
   */
  public static Optional<String> of(ScenarioResult base, ScenarioResult other) {
    if (!base.verdict().valid() || !other.verdict().valid()) {
      return Optional.empty();
    }
    return TimeParts.of(other).growthSince(TimeParts.of(base));
  }
}
