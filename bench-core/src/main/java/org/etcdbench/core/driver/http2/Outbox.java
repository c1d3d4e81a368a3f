package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

/** Coalesces outbound frames, flushing after each read batch or event loop iteration. */
// The channel reports write and close failures.
@SuppressWarnings("FutureReturnValueIgnored")
final class Outbox {
  /** Enough for any control frame without debug data. */
  private static final int SMALL_FRAME_BYTES = 64;

  /** Far below any window size, so a delayed PING ACK cannot affect the server's windows. */
  private static final int SMALL_WRITE_BYTES = 8 << 10;

  private final ChannelHandlerContext ctx;
  private final LoopBuffers buffers;
  private final Runnable flushTask = this::flushAtEndOfTurn;
  private @Nullable ByteBuf gathered;
  private boolean reading;
  private boolean flushDue;
  private boolean ackDue;
  private boolean ackMayWait;
  private long ackData;
  private int lastWriteBytes;

  Outbox(ChannelHandlerContext ctx, LoopBuffers buffers) {
    this.ctx = ctx;
    this.buffers = buffers;
  }

  /** Returns the buffer for appending a small frame, which is flushed automatically. */
  ByteBuf open() {
    return open(SMALL_FRAME_BYTES);
  }

  /** Returns the buffer for appending up to {@code bytes} bytes. */
  ByteBuf open(int bytes) {
    ackNow();
    if (gathered != null && gathered.maxWritableBytes() < bytes) {
      ByteBuf full = gathered;
      gathered = null;
      ctx.write(full, ctx.voidPromise());
    }
    if (!reading && !flushDue) {
      flushDue = true;
      ctx.channel().eventLoop().execute(flushTask);
    }
    ByteBuf out = gathered;
    if (out == null) {
      out = buffers.toWrite(ctx.alloc(), bytes);
      gathered = out;
    }
    return out;
  }

  /** Defers a PING ACK until the next write, or at most until the end of the next read batch. */
  void ackWithNext(long data) {
    ackNow();
    ackDue = true;
    ackData = data;
    ackMayWait = lastWriteBytes <= SMALL_WRITE_BYTES;
  }

  private void ackNow() {
    if (ackDue) {
      ackDue = false;
      FrameWriter.pingAck(open(), ackData);
    }
  }

  private void flushAtEndOfTurn() {
    flushDue = false;
    if (!reading) {
      flush();
    }
  }

  /** Starts a read batch, during which flushes are deferred. */
  void beginBatch() {
    reading = true;
  }

  /**
   * Ends a read batch and flushes.
   *
   * @param answerAwaited whether exactly one call is open, whose response will start another batch
   */
  void endBatch(boolean answerAwaited) {
    if (!ackMayWait || !answerAwaited || gathered != null) {
      ackNow();
    }
    ackMayWait = false;
    reading = false;
    flush();
  }

  void flush() {
    ByteBuf out = gathered;
    if (out != null) {
      gathered = null;
      lastWriteBytes = out.readableBytes();
      ctx.writeAndFlush(out, ctx.voidPromise());
    }
  }
}
