package org.etcdbench.core.driver;

import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.NettyTransport;
import org.etcdbench.cluster.grpc.TlsOnDemand;
import org.etcdbench.core.driver.http2.Peer;
import org.etcdbench.core.driver.http2.TcpDialer;

/**
 * The default driver: a minimal HTTP/2 and gRPC client on a few shared event loops. Requests are
 * encoded once and then patched, and responses are parsed only enough to validate them, so a
 * request allocates nothing.
 */
// The channel reports write and close failures.
@SuppressWarnings("FutureReturnValueIgnored")
final class LeanDriver implements Driver {
  private final EventLoopGroup group;
  private final ExecutorService resolver =
      Executors.newSingleThreadExecutor(new DefaultThreadFactory("lean-resolver", true));
  private final List<LeanLoop> loops;
  private final AtomicInteger connections = new AtomicInteger();
  private final DriverSettings settings;
  private final TlsOnDemand tls;
  private final int maxStreams;

  LeanDriver(DriverSettings settings) {
    this(settings, Peer.ALL_STREAMS);
  }

  /** Creates a driver that replaces each connection after {@code maxStreams} requests. */
  LeanDriver(DriverSettings settings, int maxStreams) {
    this(settings, maxStreams, EventLoops.max(true));
  }

  LeanDriver(DriverSettings settings, int maxStreams, int count) {
    this.settings = settings;
    this.tls = new TlsOnDemand(settings.access().tls(), settings.tlsProvider());
    this.maxStreams = maxStreams;

    this.group = NettyTransport.fastest().loops(count, "lean-loop");
    this.loops =
        Stream.generate(group::next)
            .limit(count)
            .map(loop -> new LeanLoop(loop, settings))
            .toList();
  }

  /** Describes the I/O transport and the number of event loops, for {@link DriverFingerprint}. */
  static String transport() {
    int loops = EventLoops.max(false);
    return (NettyTransport.fastest() == NettyTransport.EPOLL ? "epoll, " : "NIO, ")
        + loops
        + (loops == 1 ? " event loop" : " event loops at most");
  }

  @Override
  public Connection connect(Endpoint endpoint) {
    int index = connections.getAndIncrement();
    LeanLoop loop = loopOf(index);
    return new LeanConnection(
        endpoint, loop, dialer(endpoint, loop), peer(endpoint), index, settings);
  }

  @Override
  public WatchConnection watch(
      Endpoint endpoint, WatchedKeys keys, int watchers, WatchListener listener) {
    LeanLoop loop = loopOf(connections.getAndIncrement());
    return new LeanWatch(
        endpoint, settings, keys, watchers, listener, loop, dialer(endpoint, loop), peer(endpoint));
  }

  private LeanLoop loopOf(int connection) {
    return loops.get(Math.floorMod(connection, loops.size()));
  }

  private Peer peer(Endpoint endpoint) {
    return new Peer(
        authority(endpoint), endpoint.secured(), maxStreams, settings.tokens()::current);
  }

  private String authority(Endpoint endpoint) {
    return serverName(endpoint).orElse(endpoint.uri().getHost() + ":" + endpoint.uri().getPort());
  }

  private Optional<String> serverName(Endpoint endpoint) {
    return settings.access().tls().serverName().filter(name -> endpoint.secured());
  }

  private TcpDialer dialer(Endpoint endpoint, LeanLoop loop) {
    String host = endpoint.uri().getHost();
    TcpDialer.Secured secured =
        endpoint.secured()
            ? new TcpDialer.Secured(tls.context(), serverName(endpoint).orElse(host))
            : null;
    TcpDialer.Means means =
        new TcpDialer.Means(
            NettyTransport.fastest().channel(),
            resolver,
            settings.timeout(),
            loop.buffers(),
            secured);
    return new TcpDialer(host, endpoint.uri().getPort(), means);
  }

  @Override
  public StorageClient storage(Endpoint endpoint) {
    return new GrpcStorageClient(endpoint, settings);
  }

  @Override
  public void close() {
    resolver.shutdown();
    // Pending tasks that close connections still run. The next load may need their open files.
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
  }
}
