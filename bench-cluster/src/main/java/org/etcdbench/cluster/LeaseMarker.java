package org.etcdbench.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/**
 * A key that records the TTL of the leases that a run grants. Leases have no owner, so this key is
 * the only evidence of them after the run is killed.
 */
public final class LeaseMarker {
  private static final String NAME = "lease-ttl-seconds/";

  /** Shorter leases have expired by the time that a killed run counts as ended. */
  private static final Duration SHORT_TTL = Duration.ofSeconds(60);

  private LeaseMarker() {}

  /** Writes the key under a run's prefix, unless the leases are short. */
  public static void write(ControlPlane control, String prefix, Duration ttl)
      throws ClusterException {
    if (ttl.compareTo(SHORT_TTL) > 0) {
      byte[] key = (prefix + NAME + ttl.toSeconds()).getBytes(StandardCharsets.UTF_8);
      control.prefill(1, index -> key, index -> new byte[0]);
    }
  }

  /** The longest TTL recorded under a run's prefix. */
  public static Optional<Duration> read(PrefixKeys keys, String prefix) throws ClusterException {
    return keys.parts(prefix + NAME).keySet().stream()
        .map(key -> key.substring(prefix.length() + NAME.length()))
        .filter(seconds -> seconds.matches("\\d{1,9}"))
        .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
        .max(Comparator.naturalOrder());
  }
}
