package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.existing.ExistingClusters;
import org.etcdbench.cluster.existing.ExistingSettings;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.TlsProviders;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.Time;

/** Assertions on the error messages for refused connections. */
final class Refusals {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private Refusals() {}

  /**
   * Asserts that both drivers, with each TLS provider, and the control plane fail with these
   * phrases.
   */
  static void assertRefused(Endpoint member, Access access, String... words) throws Exception {
    for (DriverKind kind : List.of(DriverKind.LEAN, DriverKind.JETCD)) {
      for (DriverSettings settings : TlsProviders.settings(TIMEOUT, access, Tokens.NONE)) {
        try (Driver driver = Drivers.open(kind, settings);
            Connection connection = driver.connect(member)) {
          saysSo(() -> connection.ready().toCompletableFuture().get(20, TimeUnit.SECONDS), words);
        }
      }
    }
    ExistingClusters existing =
        new ExistingClusters(
            ExistingSettings.of(List.of(member.uri()), "refusals"),
            access,
            MemberFacts.NONE,
            Time.SYSTEM);
    saysSo(existing::members, words);
  }

  private static void saysSo(ThrowingCallable call, String... words) {
    assertThatThrownBy(call)
        .satisfies(
            thrown ->
                assertThat(thrown instanceof ClusterException ? thrown : thrown.getCause())
                    .isInstanceOfAny(ClusterException.class, ConnectFailedException.class)
                    .hasMessageContainingAll(words));
  }
}
