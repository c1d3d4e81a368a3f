package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.SlowLink;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.truth.ProgrammedServer;
import org.etcdbench.core.driver.truth.Programs;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A short request timeout limits requests, and not the opening of a connection. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = {"LEAN", "JETCD"})
class SlowConnectionIT {
  private static final Duration TIMEOUT = Duration.ofMillis(200);
  private static final Duration SLOW = Duration.ofSeconds(1);

  @Parameter DriverKind kind;

  @Test
  void opensAConnectionThatTakesLongerThanTheTimeoutAndThenAppliesTheTimeout() throws Exception {
    try (ProgrammedServer server = ProgrammedServer.start(Programs.prompt());
        SlowLink link = SlowLink.to(server.endpoint().uri());
        Driver driver = Drivers.open(kind, DriverSamples.settings(TIMEOUT))) {
      link.delayConnections(SLOW);

      try (Connection connection = DriverContract.ready(driver, Endpoint.of(link.url()))) {
        // The delay is below the connect timeout, so only the request timeout can fire.
        server.use(Programs.constant(Duration.ofSeconds(5)));

        assertThat(Answer.to(connection, DriverContract.PUT).outcome()).isEqualTo(Outcome.TIMEOUT);
      }
    }
  }

  @Test
  @SystemTest
  void givesUpAServerThatNeverRespondsAfterTenSeconds() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Driver driver = Drivers.open(kind, DriverSamples.settings(TIMEOUT))) {
      URI url = URI.create("http://127.0.0.1:" + silent.getLocalPort());
      long startedNs = Time.SYSTEM.nanoTime();

      try (Connection connection = driver.connect(new Endpoint("m1", url))) {
        assertThatThrownBy(() -> connection.ready().toCompletableFuture().get(20, TimeUnit.SECONDS))
            .cause()
            .isInstanceOf(ConnectFailedException.class)
            .hasMessageStartingWith("cannot connect to member m1 at " + url + ": ")
            .hasMessageContaining("within the deadline");
      }
      assertThat(Duration.ofNanos(Time.SYSTEM.nanoTime() - startedNs))
          .isGreaterThanOrEqualTo(Duration.ofSeconds(10));
    }
  }
}
