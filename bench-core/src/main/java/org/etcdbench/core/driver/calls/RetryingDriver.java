package org.etcdbench.core.driver.calls;

/** A driver whose requests start again after a conflict. Thread-safe. */
public interface RetryingDriver {
  /** The requests that have ended, successfully or not. */
  long transactions();

  /** Their attempts after the first. */
  long retries();

  void resetCounts();

  /** Makes every later conflict fail its request, so that a load that must stop ends promptly. */
  void stopRetrying();
}
