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
  /**
   * The content type of an alert, and the major version of every record (RFC 8446, section 5.1).
   */
  private static final short ALERT_RECORD = 0x1503;

  private static final int LENGTH_OFFSET = 3;
  private static final int ALERT_BYTES = 2;
  private static final int RECORD_BYTES = 7;

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    if (message instanceof ByteBuf bytes && isAlert(bytes)) {
      bytes.release();
      promise.setSuccess();
    } else {
      ctx.write(message, promise);
    }
  }

  /**
   * The content type alone is not enough: a ClientHello with a session ticket can take two writes,
   * and the second begins with any byte.
   */
  private static boolean isAlert(ByteBuf bytes) {
    return bytes.isReadable()
        && bytes.readableBytes() % RECORD_BYTES == 0
        && bytes.getShort(bytes.readerIndex()) == ALERT_RECORD
        && bytes.getShort(bytes.readerIndex() + LENGTH_OFFSET) == ALERT_BYTES;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ctx.pipeline().remove(this);
    ctx.fireChannelRead(message);
  }
}
