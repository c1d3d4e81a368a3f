package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import java.nio.ByteBuffer;

/**
 * Read and write buffers shared by the connections of one event loop, so that they stay in the CPU
 * cache. Falls back to Netty's allocator while a full socket or a handler retains a buffer.
 * Confined to the loop's thread.
 */
public final class LoopBuffers {
  /** Holds more than a hundred typical requests or responses. */
  static final int BYTES = 64 << 10;

  private static final int MIN_OTHER_BYTES = 2 << 10;

  private final ByteBuf toRead = memory();
  private final ByteBuf toWrite = memory();
  private final RecvByteBufAllocator receiver = new Receiver();

  /** Allocates a garbage-collected buffer that needs no explicit release. */
  private static ByteBuf memory() {
    return Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(BYTES));
  }

  /** The allocator of read buffers for this loop's channels. */
  RecvByteBufAllocator receiver() {
    return receiver;
  }

  /** Returns an empty buffer of at least the given size. The caller must release it. */
  ByteBuf toWrite(ByteBufAllocator other, int bytes) {
    return bytes <= BYTES && free(toWrite)
        ? toWrite.clear().retain()
        : other.ioBuffer(Math.max(bytes, MIN_OTHER_BYTES));
  }

  private static boolean free(ByteBuf memory) {
    return memory.refCnt() == 1;
  }

  private final class Receiver extends DefaultMaxMessagesRecvByteBufAllocator {
    // Netty's API still returns the deprecated Handle type.
    @SuppressWarnings("deprecation")
    @Override
    public Handle newHandle() {
      return new MaxMessageHandle() {
        @Override
        public int guess() {
          return BYTES;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator other) {
          return free(toRead) ? toRead.clear().retain() : other.ioBuffer(BYTES);
        }
      };
    }
  }
}
