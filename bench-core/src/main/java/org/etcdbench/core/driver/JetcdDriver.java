package org.etcdbench.core.driver;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.TlsOnDemand;
import org.etcdbench.cluster.grpc.TokenHeader;
import org.etcdbench.core.util.NativeLibraries;
import org.etcdbench.core.util.ResponseLimit;

/**
 * A driver on jetcd-core, configured for measurement. Each connection has its own client, channel
 * and socket. Callbacks run on Netty's shared event loops. Calls have deadlines, and fail fast when
 * a member is down. jetcd's retries are off; gRPC resends only a call that was not processed.
 */
final class JetcdDriver implements Driver {
  static {
    NativeLibraries.prepare();
  }

  private final DriverSettings settings;
  private final TlsOnDemand tls;
  private final DirectExecutorService direct = new DirectExecutorService();
  private final ExecutorService callbackExecutor =
      Executors.newSingleThreadExecutor(
          task -> {
            Thread thread = new Thread(task, "jetcd-completions");
            thread.setDaemon(true);
            return thread;
          });

  JetcdDriver(DriverSettings settings) {
    this.settings = settings;
    this.tls = new TlsOnDemand(settings.access().tls(), settings.tlsProvider());
  }

  @Override
  public Connection connect(Endpoint endpoint) {
    CompletableFuture<Void> ready = new CompletableFuture<>();
    Client client = builder(endpoint).interceptor(new DeadlineInterceptor(settings, ready)).build();
    return new JetcdConnection(endpoint, client, settings, callbackExecutor, ready);
  }

  /** Opens jetcd watchers, which have no deadline. */
  @Override
  public WatchConnection watch(
      Endpoint endpoint, WatchedKeys keys, int watchers, WatchListener listener) {
    return new JetcdWatch(endpoint, builder(endpoint).build(), settings, keys, watchers, listener);
  }

  private ClientBuilder builder(Endpoint endpoint) {
    ClientBuilder builder =
        Client.builder()
            .target(DirectResolver.target(endpoint))
            .loadBalancerPolicy("pick_first")
            .executorService(direct)
            .interceptor(new TokenHeader(settings.tokens()))
            .retryMaxAttempts(0)
            .waitForReady(false)
            // etcd answers pings of idle clients with GOAWAY too_many_pings
            .keepaliveWithoutCalls(false)
            .maxInboundMessageSize(ResponseLimit.BYTES);
    if (endpoint.secured()) {
      builder.sslContext(tls.context());
      settings.access().tls().serverName().ifPresent(builder::authority);
    }
    return builder;
  }

  @Override
  public StorageClient storage(Endpoint endpoint) {
    return new GrpcStorageClient(endpoint, settings);
  }

  @Override
  public void close() {
    direct.shutdown();
    callbackExecutor.shutdown();
  }
}
