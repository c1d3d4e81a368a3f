package org.etcdbench.core.driver.http2;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.OptionalInt;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 client connection and its calls. It is established when the server's SETTINGS arrive,
 * retired when it only finishes existing calls, and lost when it closes.
 */
// The channel reports write and close failures.
@SuppressWarnings("FutureReturnValueIgnored")
final class Http2Transport extends ChannelInboundHandlerAdapter {
  private static final byte[] NO_DEBUG_DATA = {};

  /** An upper bound for the preface and its accompanying frames. */
  private static final int PREFACE_BYTES = 128;

  /** An upper bound for a GOAWAY frame without its debug data. */
  private static final int GO_AWAY_BYTES = 32;

  private static final String CLOSED_WITHOUT_DATA =
      "the server closed the connection without sending any HTTP/2 data";
  private static final String RESET_IN_HANDSHAKE =
      "the server reset the connection during the TLS handshake";

  /** Receives the transport's lifecycle events. */
  interface Owner {
    /** Called when the transport is ready for calls. */
    void established(Http2Transport transport);

    /** Called when the transport stops accepting calls, before unprocessed calls leave it. */
    void retired(Http2Transport transport, Status why);

    /** Called when the transport closes, before its calls fail. */
    void lost(Http2Transport transport, Status why);

    /** Called when a stream or flow-control window may have become available. */
    void roomMade();

    /**
     * Offers an unprocessed call that has left its stream. An owner that accepts it must {@link
     * UnaryCall#rewind} it and send it again.
     *
     * @return false if there is nowhere to send the call, which then fails
     */
    boolean resend(UnaryCall call);

    /** Called when a finished call has left its stream. The owner must report its outcome. */
    void ended(UnaryCall call);
  }

  private final Peer peer;
  private final LoopBuffers buffers;
  private final Owner owner;
  private final StreamTable streams = new StreamTable();
  private @Nullable Wiring wiring;
  private @Nullable ByteBuf unread;
  private boolean begun;
  private boolean established;
  private boolean accepted;
  private boolean retired;
  private boolean closed;
  private @Nullable Status goAway;

  /** State that is created when the handler is added to a channel. */
  private record Wiring(
      ChannelHandlerContext ctx, Outbox outbox, RequestSender sender, FrameReader reader) {}

  Http2Transport(Peer peer, LoopBuffers buffers, Owner owner) {
    this.peer = peer;
    this.buffers = buffers;
    this.owner = owner;
  }

  private Wiring wired() {
    return Objects.requireNonNull(wiring, "the handler has no channel yet");
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    Outbox outbox = new Outbox(ctx, buffers);
    RequestHeaders requestHeaders = new RequestHeaders(peer.authority(), peer.tls());
    RequestSender sender = new RequestSender(outbox, streams, requestHeaders, peer.token());

    InboundFrames frames = new InboundFrames(this, outbox, streams, sender);
    wiring = new Wiring(ctx, outbox, sender, new FrameReader(new HeaderBlocks(), frames));
    if (closed) {
      ctx.close();
    } else if (ctx.channel().isActive()) {
      begin(ctx);
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    begin(ctx);
  }

  /** Sends the preface, unless a TLS handshake must complete first. */
  private void begin(ChannelHandlerContext ctx) {
    if (begun || ctx.pipeline().get(SslHandler.class) != null) {
      return;
    }
    sendPreface();
  }

  private void sendPreface() {
    begun = true;
    ByteBuf out = wired().outbox.open(PREFACE_BYTES);
    out.writeBytes(Http2CodecUtil.connectionPrefaceBuf());
    FrameWriter.settings(
        out,
        Http2CodecUtil.SETTINGS_ENABLE_PUSH,
        0,
        Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE,
        ReceiveWindow.STREAM_BYTES,
        Http2CodecUtil.SETTINGS_MAX_HEADER_LIST_SIZE,
        HeaderBlocks.MAX_LIST_BYTES);
    FrameWriter.windowUpdate(
        out, 0, ReceiveWindow.CONNECTION_BYTES - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
    wired().outbox.flush();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake && !closed) {
      SslHandler ssl = ctx.pipeline().get(SslHandler.class);
      if (!handshake.isSuccess()) {
        fail(Status.UNAVAILABLE.withCause(handshake.cause()));
      } else if (!ApplicationProtocolNames.HTTP_2.equals(ssl.applicationProtocol())) {
        fail(Status.UNAVAILABLE.withDescription("the server did not agree to HTTP/2 over TLS"));
      } else {
        sendPreface();
      }
    }
    ctx.fireUserEventTriggered(event);
  }

  /** Whether a call that is sent now would get a stream at once. */
  boolean hasCapacity() {
    return !retired && !closed && wired().sender.hasCapacity();
  }

  OptionalInt streamLimit() {
    return wired().sender.streamLimit();
  }

  /** The server's stream limit if it is currently reached, otherwise null. */
  @Nullable Integer reachedStreamLimit() {
    return wired().sender.reachedStreamLimit();
  }

  /** Whether the server accepted a call, or the transport used up its stream IDs. */
  boolean wasUsed() {
    return accepted || streams.opened() >= peer.maxStreams();
  }

  /** Records that the server responded to a call, with any status. */
  void answered() {
    accepted = true;
  }

  boolean closed() {
    return closed;
  }

  void send(UnaryCall call) {
    call.transport = this;
    wired().sender.send(call);
    if (streams.opened() >= peer.maxStreams()) {
      retire(Status.UNAVAILABLE.withDescription("the connection has run out of stream IDs"));
    }
  }

  /** Sends a further message on the open stream of a call. */
  void sendAgain(UnaryCall call) {
    wired().sender.sendOrBlock(call);
  }

  /** Fails a call and resets its stream. */
  void cancel(UnaryCall call, Status why) {
    call.end(why);
    release(call, true);
  }

  /**
   * Detaches a finished call from its stream.
   *
   * @param sendReset whether to send RST_STREAM because the server considers the stream open
   */
  void release(UnaryCall call, boolean sendReset) {
    detach(call, sendReset);
    owner.ended(call);
  }

  /** Detaches a call that the server did not process (RFC 9113 §8.7), to resend or fail it. */
  void releaseUnprocessed(UnaryCall call, Status why) {
    detach(call, false);
    if (!call.mayResend() || !owner.resend(call)) {
      call.end(why);
      owner.ended(call);
    }
  }

  private void detach(UnaryCall call, boolean sendReset) {
    streams.remove(call.streamId);
    wired().sender.forget(call);
    call.transport = null;
    if (sendReset && !closed) {
      FrameWriter.rstStream(wired().outbox.open(), call.streamId, Http2Error.CANCEL.code());
    }
    closeIfIdleAndRetired();
  }

  void roomMade() {
    owner.roomMade();
  }

  void settingsRead() {
    if (!established) {
      established = true;
      owner.established(this);
    } else {
      owner.roomMade();
    }
  }

  /** Retires the transport and releases the calls that the server did not process. */
  void goAway(int lastStreamId, Status why) {
    goAway = why;
    // A proxy that limits the requests per connection can reach that limit before it answers one.
    accepted |= lastStreamId > 0 && streams.opened() > 0;
    retire(why);
    streams.forEachAbove(lastStreamId, call -> releaseUnprocessed(call, why));
    closeIfIdleAndRetired();
  }

  private void retire(Status why) {
    if (!retired) {
      retired = true;
      owner.retired(this, why);
    }
  }

  private void closeIfIdleAndRetired() {
    if (retired && !closed && streams.open() == 0) {
      close(Status.UNAVAILABLE.withDescription("the connection was retired"));
    }
  }

  /** Closes the connection and fails its calls. */
  void close(Status why) {
    if (begun && !closed) {
      FrameWriter.goAway(wired().outbox.open(), Http2Error.NO_ERROR.code(), NO_DEBUG_DATA);
    }
    fail(why);
  }

  private void fail(Status why) {
    if (closed) {
      return;
    }
    closed = true;
    owner.lost(this, why);
    streams.forEachAbove(
        0,
        call -> {
          call.end(why);
          release(call, false);
        });
    if (wiring != null) {
      wiring.outbox.flush();
      wiring.ctx.close();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (closed) {
      ReferenceCountUtil.release(message);
      return;
    }
    wired().outbox.beginBatch();
    ByteBuf in = (ByteBuf) message;
    if (unread != null) {
      in = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), unread, in);
      unread = null;
    }
    read(ctx, in);
  }

  private void read(ChannelHandlerContext ctx, ByteBuf in) {
    boolean keep = false;
    try {
      wired().reader.read(ctx, in);
      keep = in.isReadable() && !closed;
    } catch (Http2Exception e) {
      connectionError(e);
    } finally {
      if (keep) {
        // Copy the partial frame, because the next connection needs the shared buffer.
        unread = ctx.alloc().buffer(in.readableBytes()).writeBytes(in);
      }
      in.release();
    }
  }

  /** Closes the connection after a protocol violation by the server. */
  private void connectionError(Http2Exception e) {
    String text = String.valueOf(e.getMessage());
    byte[] debugData = text.getBytes(StandardCharsets.UTF_8);
    ByteBuf out = wired().outbox.open(GO_AWAY_BYTES + debugData.length);
    FrameWriter.goAway(out, e.error().code(), debugData);
    fail(
        established
            ? Status.INTERNAL.withDescription("HTTP/2 error " + e.error() + ": " + text)
            : Status.UNAVAILABLE.withDescription(text));
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    wired().outbox.endBatch(streams.open() == 1);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    fail(whyClosed());
    if (unread != null) {
      unread.release();
      unread = null;
    }
    wired().reader.close();
    ctx.fireChannelInactive();
  }

  private Status whyClosed() {
    if (goAway != null) {
      return goAway;
    }
    if (!established && unread != null) {
      return Status.UNAVAILABLE.withDescription(ServerPreface.describeMismatch(unread));
    }
    return Status.UNAVAILABLE.withDescription(
        established ? "the server closed the connection" : CLOSED_WITHOUT_DATA);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    boolean reset = cause instanceof IOException && !(cause instanceof SSLException);
    fail(reset && !established ? whyReset().withCause(cause) : Status.UNAVAILABLE.withCause(cause));
  }

  /** Treats a reset like a close, because timing decides which one a rejection causes. */
  private Status whyReset() {
    return begun ? whyClosed() : Status.UNAVAILABLE.withDescription(RESET_IN_HANDSHAKE);
  }
}
