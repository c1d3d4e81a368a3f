package org.etcdbench.report.summary;

import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.result.StepEffect;

/** Decides whether an unavailability that was measured only in part is worth reporting. */
public final class MeasuredGaps {
  /** The limit without an undisturbed period to compare: five status polls. */
  private static final double DEFAULT_LIMIT_MS = 500;

  private MeasuredGaps() {}

  /** Whether the clients lost the quorum, and the remaining time had no unusual gap. */
  public static boolean saysNothing(RequestImpact impact) {
    double limitMs =
        impact
            .checked()
            .map(effect -> effect.check(StepEffect.Figure.GAP_MS).limit())
            .orElse(DEFAULT_LIMIT_MS);
    return impact.unmeasuredSeconds() != null && impact.gapMs() <= limitMs;
  }
}
