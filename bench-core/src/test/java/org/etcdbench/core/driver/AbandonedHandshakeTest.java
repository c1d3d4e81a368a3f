package org.etcdbench.core.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.grpc.ManagedChannel;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.GrpcChannels;
import org.etcdbench.cluster.grpc.GrpcLoop;
import org.etcdbench.cluster.grpc.TlsProviders;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.cluster.metrics.PageClient;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client that gives up on a silent member leaves no connection open. */
class AbandonedHandshakeTest {
  private static final int HANDSHAKE = 22;

  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final Endpoint member =
      new Endpoint("silent", URI.create("https://localhost:" + server.getLocalPort()));

  AbandonedHandshakeTest() throws IOException {
    server.setSoTimeout((int) Await.LIMIT.toMillis());
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  private void requireEndAfterHello(Runnable giveUp) throws IOException {
    try (Socket client = server.accept()) {
      client.setSoTimeout((int) Await.LIMIT.toMillis());
      DataInputStream in = new DataInputStream(client.getInputStream());
      assertThat(in.read()).isEqualTo(HANDSHAKE);
      in.skipNBytes(Short.BYTES);
      in.skipNBytes(in.readUnsignedShort());
      giveUp.run();
      assertThatNoException().as("the end of the stream").isThrownBy(in::readAllBytes);
    }
  }

  @Test
  void aScrapeThatTimesOutClosesItsSocket() throws IOException {
    var page =
        new PageClient(Time.SYSTEM, Duration.ofMillis(500), TlsMaterial.DEFAULT.sslContext())
            .fetch(member.uri());

    requireEndAfterHello(() -> assertThat(page).failsWithin(Await.LIMIT));
  }

  @Test
  void closingAStatusChannelClosesItsSocket() throws IOException {
    try (GrpcLoop loop = new GrpcLoop(new GrpcChannels(TlsMaterial.DEFAULT, Tokens.NONE))) {
      ManagedChannel channel = loop.open(member);
      channel.getState(true);

      requireEndAfterHello(channel::shutdownNow);
    }
  }

  @Test
  void closingAConnectionOfTheLoadClosesItsSocket() throws IOException {
    for (DriverSettings settings : TlsProviders.settings(Await.LIMIT, Access.OPEN, Tokens.NONE)) {
      try (Driver driver = Drivers.open(DriverKind.LEAN, settings)) {
        Connection connection = driver.connect(member);

        requireEndAfterHello(connection::close);
      }
    }
  }
}
