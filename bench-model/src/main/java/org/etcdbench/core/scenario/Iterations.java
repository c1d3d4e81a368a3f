package org.etcdbench.core.scenario;

import java.util.Objects;
import org.etcdbench.core.util.Require;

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
    Require.inRange("iterations", count, 0, MAX);
  }
}
