package org.etcdbench.core.driver.internal.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;

/**
 * Lets a client give up a TLS handshake that the member has not answered, without an alert. A
 * member that is starting or stalled would read the unencrypted alert later, and log a rejected
 * connection with "bad record MAC". It belongs between the socket and the TLS handler.
 */
// The promise reports a failed write.
@SuppressWarnings("FutureReturnValueIgnored")
public final class SilentAbort extends ChannelDuplexHandler {
  /** The content type of an alert (RFC 8446, section 5.1). */
  private static final byte ALERT = 21;

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if (message instanceof ByteBuf bytes
        && bytes.isReadable()
        && bytes.getByte(bytes.readerIndex()) == ALERT) {
      bytes.release();
      promise.setSuccess();
    } else {
      ctx.write(message, promise);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ctx.pipeline().remove(this);
    ctx.fireChannelRead(message);
  }
}
