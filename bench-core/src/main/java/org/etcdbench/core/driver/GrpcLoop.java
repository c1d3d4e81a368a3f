package org.etcdbench.core.driver;

import io.grpc.ManagedChannel;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * One thread for some gRPC channels, which ends with them. gRPC's own threads stay in the kernel
 * for a second after their last channel, and the runtime waits 0.3 s for such threads before it
 * exits.
 */
public final class GrpcLoop implements AutoCloseable {
  private final GrpcChannels channels;
  private final MultiThreadIoEventLoopGroup group =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("grpc-loop", true), LeanDriver.io());

  /** For channels like these. */
  public GrpcLoop(GrpcChannels channels) {
    this.channels = channels;
  }

  /** A channel that connects when it is used first; to be shut down before this is closed. */
  public ManagedChannel open(Endpoint endpoint) {
    return channels
        .builder(endpoint)
        .eventLoopGroup(group)
        .channelType(LeanDriver.channelType())
        .build();
  }

  /** Returns at once; what channels still hand over within a second is done. */
  // nobody waits for it
  @SuppressWarnings("FutureReturnValueIgnored")
  @Override
  public void close() {
    group.shutdownGracefully(1, 5, TimeUnit.SECONDS);
  }
}
