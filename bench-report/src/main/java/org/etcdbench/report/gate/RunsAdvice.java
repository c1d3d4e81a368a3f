package org.etcdbench.report.gate;

import org.etcdbench.core.util.Require;

/**
 * The runs needed to detect a change as large as the tolerance with 80% power. A regression also
 * needs an estimate beyond the tolerance, which this count does not guarantee.
 *
 * @param perSide runs per side, at least 1
 * @param leastOnly whether the variance is unknown, so that the count is only the minimum for any
 *     significant result
 */
public record RunsAdvice(int perSide, boolean leastOnly) {
  /** The largest practical run count. Beyond it, longer or quieter runs help more. */
  public static final int MOST = 100;

  public RunsAdvice {
    Require.atLeast("perSide", perSide, 1);
  }

  /** Whether the run count is impractically large. */
  public boolean tooMany() {
    return perSide > MOST;
  }
}
