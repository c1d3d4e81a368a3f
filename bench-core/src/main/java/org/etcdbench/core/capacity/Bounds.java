package org.etcdbench.core.capacity;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is known of the capacity: it lies between these rates, in requests per second.
 *
 * @param holds the highest that holds, below any that fails; null if none is known
 * @param fails the lowest that fails; null if none is known
 * @param undecided rates between the two of which too little was seen
 */
public record Bounds(
    @Nullable RateEvidence holds, @Nullable RateEvidence fails, List<RateEvidence> undecided) {
  /** Nothing is known yet. */
  public static final Bounds NONE = new Bounds(null, null, List.of());

  public Bounds {
    Objects.requireNonNull(undecided, "undecided is null");
    undecided = List.copyOf(undecided);
  }

  /** The highest rate that holds; empty if none is known. */
  public Optional<RateEvidence> lower() {
    return Optional.ofNullable(holds);
  }

  /** The lowest rate that fails; empty if none is known. */
  public Optional<RateEvidence> upper() {
    return Optional.ofNullable(fails);
  }

  /** Whether both are known and this close to each other: 1.05 for 5 %. */
  public boolean within(double width) {
    return holds != null && fails != null && fails.perSec() <= holds.perSec() * width * (1 + 1e-9);
  }
}
