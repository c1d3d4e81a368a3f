package org.etcdbench.core.capacity;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The tested rates that bracket the capacity.
 *
 * @param holds the highest passing rate below all failing ones; null if unknown
 * @param fails the lowest failing rate; null if unknown
 */
public record Bounds(@Nullable RateEvidence holds, @Nullable RateEvidence fails) {

  /** Returns the highest passing rate, if known. */
  public Optional<RateEvidence> lower() {
    return Optional.ofNullable(holds);
  }

  /** The lowest rate that fails; empty if none is known. */
  public Optional<RateEvidence> upper() {
    return Optional.ofNullable(fails);
  }
}
