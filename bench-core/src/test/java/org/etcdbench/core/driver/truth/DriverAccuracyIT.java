package org.etcdbench.core.driver.truth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * How much each driver adds to the time that the server took for a request. {@link DriverTimesIT}
 * checks what holds on any machine, and {@link TruthBenchmark} reports the differences.
 */
@ParameterizedClass(name = "{0}")
@EnumSource(
    mode = EnumSource.Mode.EXCLUDE,
    names = {"LOOPBACK", "OTHER"})
@TimingTest
class DriverAccuracyIT {
  private static final int WARM_UP = 2_000;

  private static final Duration STALL_FROM = Duration.ofMillis(20);

  /**
   * Allows for kernel and wake-up latency. Applies to the fastest 1% of requests, which show any
   * systematic driver error but are unaffected by a busy machine.
   */
  private static final long ALLOWANCE_NS = 2_000_000;

  @Parameter DriverKind kind;

  private ProgrammedServer server;
  private Driver driver;
  private Connection connection;

  @BeforeEach
  void connect() throws Exception {
    server = ProgrammedServer.start(Programs.prompt());
    driver = Drivers.open(kind, DriverSamples.settings(Duration.ofSeconds(30)));
    connection = driver.connect(server.endpoint());
    connection.ready().toCompletableFuture().get(30, TimeUnit.SECONDS);
    Timed.puts(connection, 1, WARM_UP);
  }

  @AfterEach
  void close() {
    connection.close();
    driver.close();
    server.close();
  }

  @ParameterizedTest
  @CsvSource({"100,1,5000", "1000,1,2000", "10000,4,100", "100000,10,6", "1000000,10,2"})
  void timesConstantDelays(long delayUs, int slots, int requestsPerSlot) throws Exception {
    Duration delay = Duration.ofNanos(delayUs * 1000);

    underTruth(Programs.staggered(delay, slots), slots, requestsPerSlot);

    assertThat(server.truth().exchanges())
        .filteredOn(exchange -> exchange.number() >= slots)
        .hasSize(slots * (requestsPerSlot - 1))
        .allMatch(exchange -> exchange.takenNs() >= delay.toNanos());
  }

  @Test
  void timesExponentialDelays() throws Exception {
    underTruth(Programs.exponential(Duration.ofMillis(2), 42), 8, 250);
  }

  @Test
  void timesLognormalDelays() throws Exception {
    underTruth(Programs.lognormal(Duration.ofMillis(2), 1, 42), 8, 250);
  }

  @ParameterizedTest
  @CsvSource({"500", "2000"})
  void timesAStall(long stallMs) throws Exception {
    Duration stall = Duration.ofMillis(stallMs);
    int slots = 10;
    // Enough requests to still be running when the stall begins.
    int requestsPerSlot = 1000;

    underTruth(Programs.prompt().stalled(STALL_FROM, stall), slots, requestsPerSlot);

    // Each slot is stalled exactly once.
    List<Exchange> exchanges = server.truth().exchanges();
    long firstReadNs = exchanges.stream().mapToLong(Exchange::readNs).min().orElseThrow();
    assertThat(exchanges)
        .filteredOn(exchange -> exchange.dueNs() != exchange.startNs())
        .hasSize(slots)
        .extracting(Exchange::dueNs)
        .containsOnly(firstReadNs + STALL_FROM.plus(stall).toNanos());
  }

  private void underTruth(Program program, int slots, int requestsPerSlot) throws Exception {
    List<Compared> requests = Compared.puts(server, program, connection, slots, requestsPerSlot);

    long[] excessNs = requests.stream().mapToLong(Compared::excessNs).sorted().toArray();
    long[] takenNs = requests.stream().mapToLong(one -> one.server().takenNs()).sorted().toArray();
    assertThat(excessNs[excessNs.length / 100])
        .isLessThan(Math.max(takenNs[takenNs.length / 2] / 100, ALLOWANCE_NS));
  }
}
