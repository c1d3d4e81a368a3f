package org.etcdbench.core.result;

import org.etcdbench.core.util.Require;

/**
 * A backlog that formed near the end of a window whose load had been served until then, and that
 * drained afterwards. It can be a passing disturbance, or the start of an overload.
 *
 * @param lengthNs how long before the end of the window it began
 * @param recoveredBefore whether a similar backlog was worked off earlier in the window
 * @param compaction whether it began with a compaction
 */
public record FinalBacklog(long lengthNs, boolean recoveredBefore, boolean compaction) {
  public FinalBacklog {
    Require.atLeast("lengthNs", lengthNs, 0);
  }
}
