package org.etcdbench.core.load;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.etcdbench.cluster.LateWrites;

/** Limits for tests. */
public final class LimitSamples {
  private LimitSamples() {}

  /** Returns the limits of a load that has no other workers. */
  public static Limits of(
      Duration requestTimeout, Duration iteration, Supplier<Optional<String>> clusterStop) {
    return new Limits(
        requestTimeout, iteration, clusterStop, new LateWrites(), UnaryOperator.identity());
  }
}
