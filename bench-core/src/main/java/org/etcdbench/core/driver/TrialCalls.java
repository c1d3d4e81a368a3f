package org.etcdbench.core.driver;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.support.Observers;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.GrpcChannels;
import org.etcdbench.cluster.grpc.GrpcLoop;
import org.etcdbench.cluster.grpc.TlsProvider;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.TlsMaterial;
import org.etcdbench.core.driver.http2.CannedServer;
import org.etcdbench.core.scenario.DriverKind;
import org.slf4j.LoggerFactory;

/**
 * Sends one read to a server in this process, to find out whether the loaded libraries fit each
 * other. Version numbers cannot tell: jetcd itself mixes two series of Netty.
 */
public final class TrialCalls {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final String KEY = "k";

  private TrialCalls() {}

  private interface Call {
    void send(Endpoint server) throws ExecutionException, InterruptedException, TimeoutException;
  }

  /** Tries what every run needs: the default driver, and gRPC for the members' status. */
  public static Optional<Throwable> conflictOfDrivers() throws InterruptedException {
    return conflict(
        server -> {
          throughGrpc(server);
          throughDefaultDriver(server);
        });
  }

  /** Tries jetcd's own client. */
  public static Optional<Throwable> conflictOfJetcd() throws InterruptedException {
    return conflict(TrialCalls::throughJetcd);
  }

  /** Only a class or a member that does not link is a conflict; a busy machine causes none. */
  private static Optional<Throwable> conflict(Call call) throws InterruptedException {
    try (CannedServer server = new CannedServer(/* tls= */ false, /* largeResponses= */ false)) {
      String host = InetAddress.getLoopbackAddress().getHostAddress();
      call.send(Endpoint.of(new URI("http", null, host, server.port(), null, null, null)));
      return Optional.empty();
    } catch (IOException
        | URISyntaxException
        | ExecutionException
        | TimeoutException
        | RuntimeException
        | LinkageError
        | ServiceConfigurationError e) {
      LoggerFactory.getLogger(TrialCalls.class).debug("A trial call failed", e);
      return Throwables.getCausalChain(e).stream()
          .filter(
              cause ->
                  cause instanceof LinkageError || cause instanceof ReflectiveOperationException)
          .findFirst();
    }
  }

  private static void throughGrpc(Endpoint server)
      throws ExecutionException, InterruptedException, TimeoutException {
    try (GrpcLoop loop = new GrpcLoop(new GrpcChannels(TlsMaterial.DEFAULT, Tokens.NONE))) {
      ManagedChannel channel = loop.open(server);
      try {
        RangeRequest read = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(KEY)).build();
        await(KVGrpc.newFutureStub(channel).range(read));
      } finally {
        channel.shutdownNow();
      }
    }
  }

  private static void throughDefaultDriver(Endpoint server)
      throws ExecutionException, InterruptedException, TimeoutException {
    DriverSettings settings =
        new DriverSettings(TIMEOUT, Access.OPEN, Tokens.NONE, KEY, TlsProvider.JDK);
    try (Driver driver = Drivers.open(DriverKind.LEAN, settings);
        Connection connection = driver.connect(server)) {
      await(connection.ready().toCompletableFuture());
    }
  }

  private static void throughJetcd(Endpoint server)
      throws ExecutionException, InterruptedException, TimeoutException {
    try (Client client = JetcdClients.builder(List.of(server.uri()), Access.OPEN).build()) {
      await(client.getKVClient().get(ByteSequence.from(KEY, StandardCharsets.UTF_8)));
      // jetcd 0.8.7 starts Vert.x only for the timers of a lease
      client.getLeaseClient().keepAlive(1, Observers.observer(response -> {})).close();
    }
  }

  private static void await(Future<?> response)
      throws ExecutionException, InterruptedException, TimeoutException {
    response.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }
}
