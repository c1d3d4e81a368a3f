package org.etcdbench.core.result;

import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.scenario.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The latencies of an iteration's requests that had the same outcome.
 *
 * @param response done − intended: the latency that a user experiences
 * @param service done − sent: the time spent in the cluster and client library
 * @param startDelay sent − intended: the generator's delay; null if not recorded
 */
public record OutcomeResult(
    Outcome outcome, Latency response, Latency service, @Nullable Latency startDelay) {

  public OutcomeResult {
    Objects.requireNonNull(outcome, "outcome is null");
    Objects.requireNonNull(response, "response is null");
    Objects.requireNonNull(service, "service is null");
  }

  /** Returns the delay between intended and actual send times, if recorded. */
  public Optional<Latency> recordedStartDelay() {
    return Optional.ofNullable(startDelay);
  }

  public long count() {
    return response.count();
  }
}
