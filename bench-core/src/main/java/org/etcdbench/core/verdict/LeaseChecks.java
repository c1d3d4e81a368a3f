package org.etcdbench.core.verdict;

import java.time.Duration;
import java.util.Locale;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.Scenario;

/** Reports how close together the deadlines of a mass expiry were. */
public final class LeaseChecks {

  /** Leases whose deadlines are spread over more of their TTL than this do not expire together. */
  private static final double MAX_SHARE_OF_TTL = 0.2;

  private LeaseChecks() {}

  /** The finding for the time between the first and the last of the final renewals. */
  public static Finding of(Scenario scenario, Duration spread) {
    Duration ttl = scenario.leases().orElseThrow();
    String message =
        String.format(
            Locale.ROOT,
            "the deadlines of the %,d leases were spread over %,d ms",
            scenario.data().keySpace(),
            spread.toMillis());
    return spread.toNanos() <= MAX_SHARE_OF_TTL * ttl.toNanos()
        ? new Finding(Finding.Code.LEASE_DEADLINES, message)
        : new Finding(
            Finding.Code.LEASES_STAGGERED,
            message + ", so they did not expire together; use fewer leases or a longer ttl");
  }
}
