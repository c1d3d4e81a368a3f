package org.etcdbench.cluster.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Forwards one direction of a connection with a delay. End of stream is delayed like data. Confined
 * to the relay's event loop.
 */
// channel events report the outcome of writes and closes
@SuppressWarnings("FutureReturnValueIgnored")
final class Direction extends ChannelInboundHandlerAdapter {
  private final Channel from;
  private final Channel to;
  private final Time time;
  private final DelayCalculator calculator;
  private final MeasuredDelay measured;

  /** The delayed chunks. An empty element marks the end of the stream. */
  private final DelayLine<Optional<ByteBuf>> line;

  private @Nullable Direction opposite;
  private boolean waiting;
  private boolean paused;

  private Direction(
      Channel from, Channel to, Time time, DelayCalculator calculator, MeasuredDelay measured) {
    this.from = from;
    this.to = to;
    this.time = time;
    this.calculator = calculator;
    this.measured = measured;
    this.line = new DelayLine<>(calculator);
  }

  /** The delay to apply in one direction, and the recorder of the actual delay. */
  record Timing(DelayCalculator calculator, MeasuredDelay measured) {}

  /** Bridges two established channels that have not been read from yet. */
  static void join(Channel one, Channel other, Time time, Timing toOther, Timing toOne) {
    Direction there = new Direction(one, other, time, toOther.calculator(), toOther.measured());
    Direction back = new Direction(other, one, time, toOne.calculator(), toOne.measured());
    there.opposite = back;
    back.opposite = there;
    one.pipeline().addLast(there);
    other.pipeline().addLast(back);
    // a channel may have closed before its handler was added
    if (one.isActive() && other.isActive()) {
      one.read();
      other.read();
    } else {
      one.close();
      other.close();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object read) {
    ByteBuf bytes = (ByteBuf) read;
    line.add(Optional.of(bytes), bytes.readableBytes(), time.nanoTime());
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    await();
    paused = line.full();
    if (!paused) {
      from.read();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    Direction back = opposite;
    if (back != null) {
      // discard the data queued for the closed channel
      back.line.clear(Direction::release);
    }
    if (to.isActive()) {
      line.add(Optional.empty(), 0, time.nanoTime());
      await();
    } else {
      line.clear(Direction::release);
    }
  }

  /** Closes the broken channel, which propagates end of stream to the other side. */
  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    from.close();
  }

  private void await() {
    long inNs = line.nextInNs(time.nanoTime());
    if (!waiting && inNs >= 0) {
      waiting = true;
      from.eventLoop().schedule(this::forward, inNs, TimeUnit.NANOSECONDS);
    }
  }

  private void forward() {
    waiting = false;
    List<DelayLine.Chunk<Optional<ByteBuf>>> gone = new ArrayList<>();
    long nowNs = time.nanoTime();
    for (var chunk = line.take(nowNs); chunk != null; chunk = line.take(nowNs)) {
      chunk.what().ifPresentOrElse(this::write, this::end);
      gone.add(chunk);
    }
    to.flush();
    // the time spent writing is part of the delay
    long doneNs = time.nanoTime();
    for (DelayLine.Chunk<Optional<ByteBuf>> chunk : gone) {
      calculator.recordLateness(doneNs - chunk.wakeNs());
      measured.add(doneNs - chunk.readNs());
    }
    await();
  }

  private void write(ByteBuf bytes) {
    int size = bytes.readableBytes();
    to.write(bytes).addListener((ChannelFuture written) -> arrived(size));
  }

  private void end() {
    to.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
  }

  private static void release(Optional<ByteBuf> chunk) {
    chunk.ifPresent(ReferenceCountUtil::release);
  }

  private void arrived(int size) {
    line.arrived(size);
    if (paused && !line.full()) {
      paused = false;
      from.read();
    }
  }
}
