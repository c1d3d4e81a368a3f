package org.etcdbench.cluster.grpc;

import io.grpc.ManagedChannel;
import io.netty.channel.EventLoopGroup;
import java.net.URI;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.access.TlsMaterial;

/**
 * A closeable event loop for gRPC channels. gRPC's shared threads stay in native code for a second
 * after their last channel closes, which delays JVM exit by 0.3 s.
 */
public final class GrpcLoop implements AutoCloseable {
  private final GrpcChannels channels;
  private final EventLoopGroup group = NettyTransport.fastest().loops(1, "grpc-loop");

  public GrpcLoop(GrpcChannels channels) {
    this.channels = channels;
  }

  /** Initializes gRPC and Netty without connecting, so that the first real channel opens sooner. */
  public static void prepare() {
    try (GrpcLoop loop = new GrpcLoop(new GrpcChannels(TlsMaterial.DEFAULT, Tokens.NONE))) {
      loop.open(Endpoint.of(URI.create("http://unused.invalid:2379"))).shutdownNow();
    }
  }

  /** Opens a channel that connects on first use. Shut it down before closing this loop. */
  public ManagedChannel open(Endpoint endpoint) {
    return channels
        .builder(endpoint)
        .eventLoopGroup(group)
        .channelType(NettyTransport.fastest().channel())
        .build();
  }

  /** Returns the loop's thread, to schedule tasks that must not block. */
  public ScheduledExecutorService scheduler() {
    return group;
  }

  /** Returns immediately. Tasks submitted within the next second still run. */
  // Shutdown is asynchronous.
  @SuppressWarnings("FutureReturnValueIgnored")
  @Override
  public void close() {
    group.shutdownGracefully(1, 5, TimeUnit.SECONDS);
  }
}
