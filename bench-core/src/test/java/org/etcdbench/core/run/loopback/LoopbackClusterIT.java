package org.etcdbench.core.run.loopback;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Workload;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuickSystemTest
class LoopbackClusterIT {
  private static final List<String> NAMES = List.of("a", "b", "c");

  private static String outcome(Connection connection, Request request) throws Exception {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    Completion completion =
        new Completion() {
          @Override
          public void succeeded() {
            outcome.complete("ok");
          }

          @Override
          public void failed(Outcome why, String message) {
            outcome.complete(why + ": " + message);
          }
        };
    connection.loop().execute(() -> connection.submit(request, completion));
    return outcome.get(10, TimeUnit.SECONDS);
  }

  @ParameterizedTest
  @EnumSource(names = {"LEAN", "JETCD"})
  void answersPutsAndRangesOfEachDriver(DriverKind kind) throws Exception {
    Workload puts = new Workload(Scenarios.put(3, 1), "");
    Request put = puts.newRequest();
    puts.fill(put, 7);

    try (LoopbackCluster cluster = LoopbackCluster.start(NAMES);
        Driver driver = Drivers.open(kind, DriverSamples.settings(Duration.ofSeconds(5)))) {
      cluster.prefill(1, key -> new byte[8], value -> new byte[256]);
      try (Connection connection = driver.connect(cluster.endpoints().get(2))) {
        connection.ready().toCompletableFuture().get(10, TimeUnit.SECONDS);

        assertThat(outcome(connection, put)).isEqualTo("ok");
        assertThat(
                outcome(
                    connection, Request.linearizableRange("k".getBytes(StandardCharsets.UTF_8))))
            .isEqualTo("ok");
      }
    }
  }

  @Test
  void usesTheGivenMemberNamesAndHoldsNoData() throws Exception {
    try (LoopbackCluster cluster = LoopbackCluster.start(NAMES)) {
      assertThat(cluster.endpoints()).extracting(Endpoint::member).isEqualTo(NAMES);
      assertThat(cluster.endpoints())
          .extracting(member -> member.uri().getHost())
          .containsOnly("127.0.0.1");
      assertThat(cluster.leadership().leader()).isEqualTo("a");
      assertThat(cluster.managed()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theCannedServerAnswersRequestsOfAnySizeWithAndWithoutTls(boolean tls) throws Exception {
    try (LoopbackCluster cluster = LoopbackCluster.startCanned(NAMES, tls, true);
        Driver driver =
            Drivers.open(
                DriverKind.LEAN,
                new DriverSettings(
                    Duration.ofSeconds(30),
                    cluster.access(),
                    cluster.tokens(),
                    "k",
                    TlsProvider.JDK));
        Connection connection = driver.connect(cluster.endpoints().get(0))) {
      connection.ready().toCompletableFuture().get(30, TimeUnit.SECONDS);

      assertThat(connection.endpoint().secured()).isEqualTo(tls);
      for (int keyBytes : List.of(1, 1, 100_000, 1_000_000, 1)) {
        assertThat(outcome(connection, Request.linearizableRange(new byte[keyBytes])))
            .isEqualTo("ok");
      }
      // some of these responses are large
      for (int i = 0; i < 30; i++) {
        assertThat(outcome(connection, Request.linearizableRange(new byte[1]))).isEqualTo("ok");
      }
    }
  }
}
