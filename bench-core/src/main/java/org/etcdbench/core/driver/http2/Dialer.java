package org.etcdbench.core.driver.http2;

import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import java.util.function.Consumer;

/** Opens TCP connections to one server. */
public interface Dialer {
  /**
   * Opens a connection. Must be called on {@code loop}, which then serves the connection.
   *
   * @param handler becomes the last handler in the pipeline
   * @param failed receives a connection failure, on the loop
   */
  void dial(EventLoop loop, ChannelHandler handler, Consumer<Throwable> failed);
}
