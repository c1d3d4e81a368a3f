package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2HeadersDecoder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decodes response header blocks. The dynamic table stays enabled, so that the server does no more
 * encoding work than for other gRPC clients. Recent blocks that contain only indexed fields are
 * cached until the table changes.
 */
final class HeaderBlocks {
  static final int MAX_LIST_BYTES = 16 << 10;
  private static final int CACHE_SIZE = 4;
  private static final int MAX_CACHED_BYTES = 256;

  private record Known(ByteBuf block, ResponseHead head) {}

  private final DefaultHttp2HeadersDecoder decoder =
      new DefaultHttp2HeadersDecoder(true, MAX_LIST_BYTES);
  private final @Nullable Known[] known = new Known[CACHE_SIZE];
  private int next;

  /** The HPACK decoder, whose state Netty's frame reader must share. */
  Http2HeadersDecoder decoder() {
    return decoder;
  }

  /** Clears the cache, because the dynamic table may have changed. */
  void forget() {
    Arrays.fill(known, null);
  }

  ResponseHead decode(int streamId, ByteBuf in, int at, int length) throws Http2Exception {
    for (Known one : known) {
      if (one != null
          && one.block.readableBytes() == length
          && ByteBufUtil.equals(one.block, 0, in, at, length)) {
        return one.head;
      }
    }
    boolean cacheable = isFullyIndexed(in, at, length);
    if (!cacheable) {
      forget();
    }
    ResponseHead head = ResponseHead.of(decoder.decodeHeaders(streamId, in.slice(at, length)));
    if (cacheable && length <= MAX_CACHED_BYTES) {
      known[next] = new Known(Unpooled.wrappedBuffer(ByteBufUtil.getBytes(in, at, length)), head);
      next = (next + 1) % CACHE_SIZE;
    }
    return head;
  }

  /** Whether the block has only indexed fields (RFC 7541 §6.1), which leave the table unchanged. */
  private static boolean isFullyIndexed(ByteBuf in, int at, int length) {
    boolean withinIndex = false;
    for (int i = at; i < at + length; i++) {
      byte one = in.getByte(i);
      if (!withinIndex && one >= 0) {
        return false;
      }
      // An index of 127 or more continues until a byte whose high bit is clear (§5.1).
      withinIndex = withinIndex ? one < 0 : one == (byte) 0xff;
    }
    return true;
  }
}
