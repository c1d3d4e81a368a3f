package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * The server side of a connection that warms up the lean driver. It answers every call with one
 * message, which {@link ResponseScanner} accepts for any method. It sends the same kinds of frames
 * as etcd, so that the client runs the code that it will need. It is no general HTTP/2 server: it
 * reads no headers, and ignores the client's flow-control windows.
 */
// The client notices a failed write or close.
@SuppressWarnings("FutureReturnValueIgnored")
final class CannedResponder extends ByteToMessageDecoder {
  /** {@code :status: 200}, and a content type that enters the dynamic table (RFC 7541 §6.2.1). */
  private static final byte[] FIRST_HEADERS = bytes("\210\137\020application/grpc");

  private static final byte[] FIRST_TRAILERS = bytes("\100\013grpc-status\0010");

  /** Later responses use table indexes: 8 and 63 in the headers, and 62 in the trailers. */
  private static final byte[] HEADERS = {(byte) 0x88, (byte) 0xbf};

  private static final byte[] TRAILERS = {(byte) 0xbe};

  /** A gRPC prefix and a {@code RangeResponse}: revision 1, the key "k", and a count of 300. */
  private static final byte[] MESSAGE = {
    0, 0, 0, 0, 12, 0x0a, 2, 0x18, 1, 0x12, 3, 0x0a, 1, 'k', 0x20, (byte) 0xac, 2
  };

  /** A large response takes more than one read from the socket, and many TLS records. */
  private static final int FILLER_FRAMES = 6;

  /** One field 15 of 16,381 bytes, which clients skip. It fills a frame of the default size. */
  private static final byte[] FILLER =
      Arrays.copyOf(new byte[] {0x7a, (byte) 0xfd, 0x7f}, Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE);

  private static final int GRPC_PREFIX_BYTES = 5;

  /** {@link #MESSAGE}, with a length that includes the filler. */
  private static final byte[] LARGE_MESSAGE =
      ByteBuffer.wrap(MESSAGE.clone())
          .putInt(1, MESSAGE.length - GRPC_PREFIX_BYTES + FILLER_FRAMES * FILLER.length)
          .array();

  private static final int FILLER_BYTES =
      FILLER_FRAMES * (FrameWriter.HEADER_BYTES + FILLER.length);

  /** The other responses stay small, so that the code that runs once per call gets warm too. */
  private static final int CALLS_PER_LARGE_RESPONSE = 8;

  private static final int PREFACE_BYTES = 24;

  /** An upper bound for the frames that answer one frame. */
  private static final int ANSWER_BYTES = 128;

  private final LoopBuffers buffers;
  private final boolean largeResponses;
  private int callsSinceLargeResponse;
  private boolean largeDue;
  private boolean greeted;
  private boolean answered;
  private boolean pingAwaited;

  CannedResponder(LoopBuffers buffers, boolean largeResponses) {
    this.largeResponses = largeResponses;
    this.buffers = buffers;
  }

  private static byte[] bytes(String octets) {
    return octets.getBytes(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    ctx.channel().config().setRecvByteBufAllocator(buffers.receiver());
  }

  @Override
  protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> unused) {
    if (!greeted && in.readableBytes() < PREFACE_BYTES) {
      return;
    }
    largeDue = largeResponses && callsSinceLargeResponse >= CALLS_PER_LARGE_RESPONSE;
    ByteBuf out = buffers.toWrite(ctx.alloc(), ANSWER_BYTES + (largeDue ? FILLER_BYTES : 0));
    if (!greeted) {
      greeted = true;
      in.skipBytes(PREFACE_BYTES);
      FrameWriter.settings(out, Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE, Integer.MAX_VALUE);
    }
    while (hasFrame(in) && out.maxWritableBytes() >= ANSWER_BYTES) {
      answerFrame(in, out);
    }
    ctx.writeAndFlush(out, ctx.voidPromise());
  }

  private static boolean hasFrame(ByteBuf in) {
    int payloadBytes = in.readableBytes() - FrameWriter.HEADER_BYTES;
    return payloadBytes >= 0 && payloadBytes >= in.getUnsignedMedium(in.readerIndex());
  }

  private void answerFrame(ByteBuf in, ByteBuf out) {
    int length = in.readUnsignedMedium();
    byte type = in.readByte();
    byte flags = in.readByte();
    int streamId = in.readInt();
    in.skipBytes(length);
    if (type == Http2FrameTypes.SETTINGS && flags != Http2Flags.ACK) {
      FrameWriter.settingsAck(out);
    } else if (type == Http2FrameTypes.PING) {
      pingAwaited = false;
    } else if (type == Http2FrameTypes.DATA) {
      acknowledge(out, length);
      if ((flags & Http2Flags.END_STREAM) != 0) {
        respond(out, streamId);
      }
    }
  }

  /** grpc-go follows data with a PING, to estimate the connection's bandwidth. */
  private void acknowledge(ByteBuf out, int dataBytes) {
    if (dataBytes > 0) {
      FrameWriter.windowUpdate(out, 0, dataBytes);
    }
    if (!pingAwaited) {
      pingAwaited = true;
      FrameWriter.header(out, Long.BYTES, Http2FrameTypes.PING, 0, 0);
      out.writeLong(0);
    }
  }

  private void respond(ByteBuf out, int streamId) {
    byte[] headers = answered ? HEADERS : FIRST_HEADERS;
    byte[] trailers = answered ? TRAILERS : FIRST_TRAILERS;
    answered = true;
    frame(out, Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, streamId, headers);
    if (largeDue) {
      largeDue = false;
      callsSinceLargeResponse = 0;
      frame(out, Http2FrameTypes.DATA, 0, streamId, LARGE_MESSAGE);
      for (int i = 0; i < FILLER_FRAMES; i++) {
        frame(out, Http2FrameTypes.DATA, 0, streamId, FILLER);
      }
    } else {
      callsSinceLargeResponse++;
      frame(out, Http2FrameTypes.DATA, 0, streamId, MESSAGE);
    }
    frame(
        out,
        Http2FrameTypes.HEADERS,
        Http2Flags.END_HEADERS | Http2Flags.END_STREAM,
        streamId,
        trailers);
  }

  private static void frame(ByteBuf out, byte type, int flags, int streamId, byte[] payload) {
    FrameWriter.header(out, payload.length, type, flags, streamId);
    out.writeBytes(payload);
  }

  /** A client that closes with unread responses resets the connection, which needs no report. */
  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    ctx.close();
  }
}
