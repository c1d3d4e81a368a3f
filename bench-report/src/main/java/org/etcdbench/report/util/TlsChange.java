package org.etcdbench.report.util;

import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Fingerprint.Mismatch;

/** Notes that two results used different TLS providers, which leaves them comparable. */
public final class TlsChange {
  private TlsChange() {}

  /** Empty unless both results used TLS, with different providers. */
  public static Optional<String> between(BenchResult one, BenchResult other) {
    Optional<String> before = one.environment().usedTlsProvider();
    Optional<String> after = other.environment().usedTlsProvider();
    if (before.isEmpty() || after.isEmpty() || before.equals(after)) {
      return Optional.empty();
    }
    return Optional.of(
        new Mismatch("tls_provider", before.get(), after.get()).text()
            + "; jdk adds more latency, especially to large requests and responses");
  }
}
