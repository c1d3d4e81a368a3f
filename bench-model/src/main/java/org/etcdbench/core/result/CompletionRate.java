package org.etcdbench.core.result;

import org.etcdbench.core.util.Require;

/**
 * The rate at which a closed load's requests succeeded while its window was open, counted
 * independently of the recorder. It depends on where the edges fall, so it serves only as a check.
 *
 * @param clockNs the time between the window's edges; with several workers, the shortest
 */
public record CompletionRate(double okPerSec, long clockNs) {
  public CompletionRate {
    Require.nonNegative("okPerSec", okPerSec);
    Require.atLeast("clockNs", clockNs, 1);
  }
}
