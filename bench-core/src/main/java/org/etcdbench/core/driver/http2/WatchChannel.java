package org.etcdbench.core.driver.http2;

import io.grpc.Status;
import io.netty.channel.EventLoop;

/**
 * A connection for one watch stream. It never reconnects, because a new stream would start at a
 * different revision. Confined to its event loop.
 */
public final class WatchChannel implements Http2Transport.Owner {
  private static final Status CLOSED =
      Status.UNAVAILABLE.withDescription("the connection is closed");

  private final Http2Transport transport;
  private final WatchCall call;
  private boolean sent;

  /** Connects, and opens the stream as soon as there is a connection. */
  public static WatchChannel open(
      EventLoop loop, LoopBuffers buffers, Dialer dialer, Peer peer, WatchCall call) {
    WatchChannel channel = new WatchChannel(peer, buffers, call);
    dialer.dial(
        loop,
        channel.transport,
        cause -> channel.transport.close(Status.UNAVAILABLE.withCause(cause)));
    return channel;
  }

  private WatchChannel(Peer peer, LoopBuffers buffers, WatchCall call) {
    this.transport = new Http2Transport(peer, buffers, this);
    this.call = call;
  }

  /** Whether the watch requests were sent. */
  public boolean asked() {
    return sent;
  }

  @Override
  public void established(Http2Transport established) {
    sent = true;
    transport.send(call);
  }

  @Override
  public void retired(Http2Transport retired, Status why) {
    // The open stream continues on a retired transport.
  }

  @Override
  public void lost(Http2Transport lost, Status why) {
    if (!sent) {
      sent = true;
      call.end(why);
      call.report();
    }
  }

  @Override
  public void roomMade() {
    // there is only one call
  }

  @Override
  public boolean resend(UnaryCall unprocessed) {
    if (!transport.hasCapacity()) {
      return false;
    }
    unprocessed.rewind();
    transport.send(unprocessed);
    return true;
  }

  @Override
  public void ended(UnaryCall ended) {
    ended.report();
  }

  /** Ends the stream with its connection. */
  public void close() {
    transport.close(CLOSED);
  }
}
