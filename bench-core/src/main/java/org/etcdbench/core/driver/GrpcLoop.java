package org.etcdbench.core.driver;

import io.grpc.ManagedChannel;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A closeable event loop for gRPC channels. gRPC's shared threads stay in native code for a second
 * after their last channel closes, which delays JVM exit by 0.3 s.
 */
public final class GrpcLoop implements AutoCloseable {
  private final GrpcChannels channels;
  private final MultiThreadIoEventLoopGroup group =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("grpc-loop", true), LeanDriver.io());

  public GrpcLoop(GrpcChannels channels) {
    this.channels = channels;
  }

  /** Opens a channel that connects on first use. Shut it down before closing this loop. */
  public ManagedChannel open(Endpoint endpoint) {
    return channels
        .builder(endpoint)
        .eventLoopGroup(group)
        .channelType(LeanDriver.channelType())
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
