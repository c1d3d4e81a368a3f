package org.etcdbench.cluster.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses real loopback connections, so delays may be longer on a busy machine. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class RelayTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Duration ROUND_TRIP = Duration.ofMillis(40);

  private Relay relay;
  private ServerSocket member;
  private int port;
  private Relay.Passage passage;

  @BeforeEach
  void open() throws IOException {
    relay = Relay.start(new PeerDelay(ROUND_TRIP, Duration.ZERO), Time.SYSTEM);
    member = new ServerSocket(0, 50, LOOPBACK);
    port = FreePorts.next();
    passage = relay.open(List.of(new Relay.Way(port, member.getLocalPort(), Duration.ZERO)));
  }

  @AfterEach
  void close() throws IOException {
    passage.close();
    relay.close();
    member.close();
  }

  @Test
  void takesARoundTripForAnAnswer() throws Exception {
    try (Socket caller = new Socket(LOOPBACK, port);
        Socket answering = member.accept()) {
      long startNs = Time.SYSTEM.nanoTime();
      caller.getOutputStream().write(1);
      assertThat(answering.getInputStream().read()).isEqualTo(1);
      answering.getOutputStream().write(2);
      assertThat(caller.getInputStream().read()).isEqualTo(2);

      assertThat(Time.SYSTEM.nanoTime() - startNs).isGreaterThanOrEqualTo(ROUND_TRIP.toNanos());
    }
    assertThat(relay.reachedNs().orElseThrow()).isGreaterThan(0.99 * ROUND_TRIP.toNanos());
    assertThat(relay.cpuTime()).isPositive();
    assertThat(relay.cpuPct()).isPositive();
  }

  @Test
  void passesAllBytesInTheirOrderAndThenTheEnd() throws Exception {
    byte[] sent = new byte[20 << 20];
    new SplittableRandom(7).nextBytes(sent);
    try (Socket caller = new Socket(LOOPBACK, port);
        Socket reading = member.accept()) {
      CompletableFuture<Void> writing =
          CompletableFuture.runAsync(
              () -> {
                try (OutputStream out = caller.getOutputStream()) {
                  out.write(sent);
                } catch (IOException e) {
                  throw new AssertionError(e);
                }
              });

      assertThat(reading.getInputStream().readAllBytes()).isEqualTo(sent);
      writing.get();
    }
  }

  @Test
  void delaysTheEndLikeData() throws Exception {
    try (Socket caller = new Socket(LOOPBACK, port);
        Socket reading = member.accept()) {
      // pass a byte first, because a close is not delayed until the channels are bridged
      caller.getOutputStream().write(1);
      assertThat(reading.getInputStream().read()).isEqualTo(1);
      long startNs = Time.SYSTEM.nanoTime();
      caller.shutdownOutput();

      assertThat(reading.getInputStream().read()).isEqualTo(-1);
      assertThat(Time.SYSTEM.nanoTime() - startNs).isGreaterThanOrEqualTo(ROUND_TRIP.toNanos() / 2);
    }
  }

  @Test
  void closesTheConnectionIfTheMemberIsDown() throws Exception {
    member.close();
    try (Socket caller = new Socket(LOOPBACK, port);
        InputStream in = caller.getInputStream()) {
      assertThat(in.read()).isEqualTo(-1);
    }
  }

  @Test
  @QuickSystemTest
  void appliesBackpressureIfTheMemberDoesNotRead() throws Exception {
    try (Socket caller = new Socket(LOOPBACK, port);
        Socket silent = member.accept()) {
      CompletableFuture<Void> endless =
          CompletableFuture.runAsync(
              () -> {
                try {
                  OutputStream out = caller.getOutputStream();
                  for (int i = 0; i < 128; i++) {
                    out.write(new byte[1 << 20]);
                  }
                } catch (IOException e) {
                  throw new AssertionError(e);
                }
              });

      // the writer blocks, because the data exceeds all buffers along the path
      assertThat(endless).failsWithin(Duration.ofSeconds(1));
      long read = 0;
      byte[] some = new byte[1 << 20];
      while (read < 128L << 20) {
        read += silent.getInputStream().read(some);
      }
      endless.get();
    }
  }

  @Test
  void ignoresBlockedConnectionsAndClosesThemWhenThePartitionHeals() throws Exception {
    try (Socket before = new Socket(LOOPBACK, port);
        Socket called = member.accept()) {
      relay.let((callerPort, way) -> false);
      assertThat(before.getInputStream().read()).isEqualTo(-1);
      assertThat(called.getInputStream().read()).isEqualTo(-1);
    }
    try (Socket cutOff = new Socket(LOOPBACK, port)) {
      cutOff.getOutputStream().write(1);
      cutOff.setSoTimeout(300);
      assertThatThrownBy(() -> cutOff.getInputStream().read())
          .isInstanceOf(SocketTimeoutException.class);

      relay.let(Relay.Gate.OPEN);
      cutOff.setSoTimeout(0);
      assertThat(cutOff.getInputStream().read()).isEqualTo(-1);
    }
    try (Socket after = new Socket(LOOPBACK, port);
        Socket called = member.accept()) {
      after.getOutputStream().write(1);
      assertThat(called.getInputStream().read()).isEqualTo(1);
    }
  }

  @Test
  void forwardsAllowedConnections() throws Exception {
    relay.let((callerPort, way) -> way == port);
    try (Socket caller = new Socket(LOOPBACK, port);
        Socket called = member.accept()) {
      caller.getOutputStream().write(1);
      assertThat(called.getInputStream().read()).isEqualTo(1);
    }
  }

  @Test
  void refusesAPortThatIsTaken() throws IOException {
    int free = FreePorts.next();
    assertThatThrownBy(
            () ->
                relay.open(
                    List.of(
                        new Relay.Way(free, 1, Duration.ZERO),
                        new Relay.Way(member.getLocalPort(), 1, Duration.ZERO))))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("port " + member.getLocalPort() + ": ");

    // the other route's port has been released
    new ServerSocket(free, 1, LOOPBACK).close();
  }

  @Test
  void closesAllConnectionsWithTheirRoutes() throws Exception {
    try (Socket caller = new Socket(LOOPBACK, port);
        Socket called = member.accept()) {
      passage.close();

      assertThat(caller.getInputStream().read()).isEqualTo(-1);
      assertThat(called.getInputStream().read()).isEqualTo(-1);
    }
    assertThatThrownBy(() -> new Socket(LOOPBACK, port)).isInstanceOf(IOException.class);
  }

  @Test
  void needsADelay() {
    assertThatThrownBy(() -> Relay.start(PeerDelay.NONE, Time.SYSTEM))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
