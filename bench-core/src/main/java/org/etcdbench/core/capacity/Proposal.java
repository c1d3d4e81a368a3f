package org.etcdbench.core.capacity;

import java.time.Duration;
import java.util.Objects;
import org.etcdbench.core.result.TrialReason;

/**
 * The next trial that a search requests.
 *
 * @param perSec requests per second
 * @param atLeast the minimum duration to pass; the trial can fail sooner
 * @param longest the duration after which the trial ends undecided
 * @param reason why this rate was chosen
 */
public record Proposal(double perSec, Duration atLeast, Duration longest, TrialReason reason) {
  public Proposal {
    Objects.requireNonNull(atLeast, "atLeast is null");
    Objects.requireNonNull(longest, "longest is null");
    Objects.requireNonNull(reason, "reason is null");
  }
}
