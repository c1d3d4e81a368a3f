package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.Objects;
import org.etcdbench.core.result.TrialReason;

/**
 * A trial to carry out.
 *
 * @param perSec requests per second
 * @param atLeast it cannot hold in less time, though it can fail
 * @param longest after this it ends undecided
 * @param reason why this rate
 */
public record Proposal(double perSec, Duration atLeast, Duration longest, TrialReason reason) {
  public Proposal {
    Objects.requireNonNull(atLeast, "atLeast is null");
    Objects.requireNonNull(longest, "longest is null");
    Objects.requireNonNull(reason, "reason is null");
  }
}
