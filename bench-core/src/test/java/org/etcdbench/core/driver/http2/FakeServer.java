package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The in-memory server side of one connection. Uses Netty's codec, independent of the client's, to
 * send frames and to record received ones.
 */
final class FakeServer implements AutoCloseable {
  static final Http2Headers START =
      new DefaultHttp2Headers().status("200").add("content-type", "application/grpc");
  static final Http2Headers TRAILERS =
      new DefaultHttp2Headers().add("grpc-status", "0").add("grpc-message", "");

  private static final int MAX_FRAME_BYTES = 1 << 20;

  private final EmbeddedChannel client;
  private final EmbeddedChannel encoding = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
  private final DefaultHttp2FrameWriter writer = new DefaultHttp2FrameWriter();
  private final DefaultHttp2FrameReader reader = new DefaultHttp2FrameReader();
  private final FrameLog log = new FrameLog();
  private final ByteBuf pending = Unpooled.buffer();
  private boolean prefaceRead;

  /** Writes frames with Netty's encoder. */
  interface Writing {
    ChannelFuture to(
        DefaultHttp2FrameWriter writer, ChannelHandlerContext ctx, ChannelPromise promise)
        throws Exception;
  }

  FakeServer(ChannelHandler clientHandler) {
    client = new EmbeddedChannel(clientHandler);
  }

  EmbeddedChannel client() {
    return client;
  }

  /** Returns the encoded frames without sending them. */
  ByteBuf encode(Writing writing) {
    ChannelHandlerContext ctx = encoding.pipeline().firstContext();
    ChannelFuture written;
    try {
      written = writing.to(writer, ctx, ctx.newPromise());
    } catch (Exception e) {
      throw new AssertionError(e);
    }
    ctx.flush();
    if (!written.isSuccess()) {
      throw new AssertionError(written.cause());
    }
    ByteBuf all = Unpooled.buffer();
    for (ByteBuf part = encoding.readOutbound(); part != null; part = encoding.readOutbound()) {
      all.writeBytes(part);
      part.release();
    }
    return all;
  }

  FakeServer send(Writing writing) {
    return send(encode(writing));
  }

  FakeServer send(ByteBuf bytes) {
    client.writeInbound(bytes);
    client.runPendingTasks();
    return this;
  }

  /** Sends these settings and applies the client's. */
  FakeServer greet(Http2Settings settings) {
    send((w, ctx, p) -> w.writeSettings(ctx, settings, p));
    frames();
    try {
      reader.configuration().frameSizePolicy().maxFrameSize(MAX_FRAME_BYTES);

    } catch (Http2Exception e) {
      throw new AssertionError(e);
    }
    return send((w, ctx, p) -> w.writeSettingsAck(ctx, p));
  }

  FakeServer greet() {
    return greet(new Http2Settings());
  }

  FakeServer headers(int streamId, Http2Headers headers, boolean end) {
    return send((w, ctx, p) -> w.writeHeaders(ctx, streamId, headers, 0, end, p));
  }

  FakeServer data(int streamId, ByteBuf data, boolean end) {
    return send((w, ctx, p) -> w.writeData(ctx, streamId, data, 0, end, p));
  }

  /** Sends a complete successful response. */
  FakeServer answer(int streamId) {
    return headers(streamId, START, false)
        .data(streamId, Responses.framed(Responses.PUT), false)
        .headers(streamId, TRAILERS, true);
  }

  FakeServer windowUpdate(int streamId, int increment) {
    return send((w, ctx, p) -> w.writeWindowUpdate(ctx, streamId, increment, p));
  }

  FakeServer goAway(int lastStreamId, long code, String debug) {
    ByteBuf text = Unpooled.copiedBuffer(debug, StandardCharsets.UTF_8);
    return send((w, ctx, p) -> w.writeGoAway(ctx, lastStreamId, code, text, p));
  }

  /** Resets a stream with REFUSED_STREAM. */
  FakeServer refuse(int streamId) {
    return send(
        (w, ctx, p) -> w.writeRstStream(ctx, streamId, Http2Error.REFUSED_STREAM.code(), p));
  }

  FakeServer disconnect() {
    client.close().syncUninterruptibly();
    client.runPendingTasks();
    return this;
  }

  /** The frames received since the previous call. */
  List<String> frames() {
    client.runPendingTasks();
    for (ByteBuf part = client.readOutbound(); part != null; part = client.readOutbound()) {
      pending.writeBytes(part);
      part.release();
    }
    if (!prefaceRead
        && pending.readableBytes() >= Http2CodecUtil.connectionPrefaceBuf().capacity()) {
      ByteBuf preface = Http2CodecUtil.connectionPrefaceBuf();
      if (!pending.readSlice(preface.readableBytes()).equals(preface)) {
        throw new AssertionError("no preface");
      }
      prefaceRead = true;
    }
    try {
      if (pending.isReadable()) {
        reader.readFrame(encoding.pipeline().firstContext(), pending, log);
      }
    } catch (Http2Exception e) {
      throw new AssertionError(e);
    }
    List<String> frames = new ArrayList<>(log.frames());
    log.frames().clear();
    return frames;
  }

  /** The message bytes received on a stream so far. */
  byte[] message(int streamId) {
    return log.message(streamId);
  }

  /** The most recently received headers. */
  Http2Headers lastHeaders() {
    return log.lastHeaders();
  }

  boolean open() {
    client.runPendingTasks();
    return client.isOpen();
  }

  @Override
  public void close() {
    client.finishAndReleaseAll();
    encoding.finishAndReleaseAll();
    reader.close();
  }
}
