package org.etcdbench.cluster.grpc;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import org.etcdbench.core.access.Access;
import org.junit.jupiter.api.condition.OS;

/** The TLS providers that must work on this system. */
public final class TlsProviders {
  /** The native library is bundled for these systems only. */
  public static final TlsProvider FASTEST =
      OS.LINUX.isCurrentOs() && List.of("amd64", "aarch64").contains(System.getProperty("os.arch"))
          ? TlsProvider.BORINGSSL
          : TlsProvider.JDK;

  private TlsProviders() {}

  /** Settings for each provider. */
  public static List<DriverSettings> settings(Duration timeout, Access access, Tokens tokens) {
    return EnumSet.of(TlsProvider.JDK, FASTEST).stream()
        .map(
            provider ->
                new DriverSettings(timeout, access, tokens, DriverSettings.PROBE_KEY, provider))
        .toList();
  }
}
