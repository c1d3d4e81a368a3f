package org.etcdbench.cluster.grpc;

import java.time.Duration;
import java.util.Objects;
import org.etcdbench.core.access.Access;

/**
 * Settings common to all drivers.
 *
 * @param timeout the deadline of each request; positive
 * @param access the TLS configuration and credentials
 * @param tokens supplies auth tokens
 * @param probeKey a key that the user may read, which each connection reads first; it need not
 *     exist
 * @param tlsProvider encrypts the connections to {@code https} URLs
 */
public record DriverSettings(
    Duration timeout, Access access, Tokens tokens, String probeKey, TlsProvider tlsProvider) {
  /** The probe key of a user who may write under the benchmark's prefix. */
  public static final String PROBE_KEY = "/etcd-bench/";

  /** Matches Netty's TLS handshake timeout. */
  private static final Duration MIN_CONNECT_TIMEOUT = Duration.ofSeconds(10);

  public DriverSettings {
    Objects.requireNonNull(access, "access is null");
    Objects.requireNonNull(tokens, "tokens is null");
    Objects.requireNonNull(tlsProvider, "tlsProvider is null");
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("timeout must be > 0, got: " + timeout);
    }
  }

  /**
   * The deadline for a new connection and its first request. These include a TLS handshake and
   * loading classes, so a short request timeout must not limit them.
   */
  public Duration connectTimeout() {
    return timeout.compareTo(MIN_CONNECT_TIMEOUT) < 0 ? MIN_CONNECT_TIMEOUT : timeout;
  }
}
