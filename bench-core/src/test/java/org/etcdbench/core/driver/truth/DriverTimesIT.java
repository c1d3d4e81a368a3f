package org.etcdbench.core.driver.truth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.workload.RequestSamples;
import org.etcdbench.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A driver reports a request's end after its own response, and waits for no other. That holds
 * however slow the machine is; {@link DriverAccuracyIT} checks how soon after.
 */
@ParameterizedClass(name = "{0}")
@EnumSource(
    mode = EnumSource.Mode.EXCLUDE,
    names = {"LOOPBACK", "OTHER"})
class DriverTimesIT {
  @Parameter DriverKind kind;

  private ProgrammedServer server;
  private Driver driver;
  private Connection connection;

  @BeforeEach
  void connect() throws Exception {
    server = ProgrammedServer.start(Programs.prompt());
    driver = Drivers.open(kind, DriverSamples.settings(Duration.ofMinutes(5)));
    connection = driver.connect(server.endpoint());
    connection.ready().toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  @AfterEach
  void close() {
    connection.close();
    driver.close();
    server.close();
  }

  @Test
  void noRequestIsFasterThanAConstantDelay() throws Exception {
    Duration delay = Duration.ofMillis(10);

    assertThat(Compared.puts(server, Programs.constant(delay), connection, 4, 10))
        .allMatch(request -> request.client().serviceNs() >= delay.toNanos());
  }

  @Test
  void responsesThatOvertakeEachOtherEndTheirOwnRequests() throws Exception {
    Program varied = Programs.lognormal(Duration.ofMillis(2), 1, 42);

    assertThat(Compared.puts(server, varied, connection, 8, 20))
        .allMatch(request -> request.excessNs() >= 0);
  }

  @Test
  void aRequestThatStallsHoldsBackNoOther() throws Exception {
    server.use(Programs.first(1, Programs.reply(new Reply.Silence()), Programs.prompt()));
    Ending stalled = Ending.of(connection, RequestSamples.put(new byte[1], new byte[1]));
    Await.until("the first request", () -> server.truth().requests() == 1);

    assertThat(Timed.puts(connection, 4, 10)).hasSize(40);

    assertThat(stalled.times()).isZero();
  }
}
