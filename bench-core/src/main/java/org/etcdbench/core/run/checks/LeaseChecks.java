package org.etcdbench.core.run.checks;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.Scenario;

/** Reports on the deadlines of a mass expiry: whether etcd postponed them, and their spread. */
public final class LeaseChecks {

  /** Leases whose deadlines are spread over more of their TTL than this do not expire together. */
  private static final double MAX_SHARE_OF_TTL = 0.2;

  private LeaseChecks() {}

  /** Empty if etcd granted the TTL that the scenario requests. */
  public static Optional<Finding> raised(Scenario scenario, Duration granted) {
    return scenario
        .leases()
        .filter(requested -> granted.compareTo(requested) > 0)
        .map(
            requested ->
                new Finding(
                    Finding.Code.LEASE_TTL_RAISED,
                    String.format(
                        Locale.ROOT,
                        "etcd raised the lease TTL from %1$d s to its minimum of %2$d s (1.5 times the election timeout), so lateness is measured from %2$d s",
                        requested.toSeconds(),
                        granted.toSeconds())));
  }

  /**
   * The finding for the time between the first and the last of the final renewals.
   *
   * @param ttl the TTL that etcd granted
   */
  public static Finding of(Scenario scenario, Duration spread, Duration ttl) {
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
