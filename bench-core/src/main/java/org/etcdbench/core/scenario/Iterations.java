package org.etcdbench.core.scenario;

import java.util.Objects;

/**
 * The number and length of a run's warm-up or measurement iterations.
 *
 * @param count number of iterations, at least 0
 */
public record Iterations(int count, IterationLength length) {
  /** The largest number of iterations in a run. */
  public static final int MAX = 10_000;

  public Iterations {
    Objects.requireNonNull(length, "length is null");
    if (count < 0 || count > MAX) {
      throw new IllegalArgumentException("iterations must be 0.." + MAX + ", got: " + count);
    }
  }
}
