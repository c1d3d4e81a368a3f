package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;

/**
 * Parses inbound frames. Plain DATA, HEADERS, PING and WINDOW_UPDATE frames, which accompany every
 * request, are read in place. All others go to Netty's reader, one whole frame at a time.
 */
final class FrameReader {
  /** The HTTP/2 default, which this client does not override. */
  private static final int MAX_FRAME_BYTES = 16_384;

  private static final int HEADER_BYTES = FrameWriter.HEADER_BYTES;
  private static final int TYPE_AT = 3;
  private static final int FLAGS_AT = 4;
  private static final int PRIORITY_FLAG = 0x20;

  private final HeaderBlocks blocks;
  private final InboundFrames frames;
  private final DefaultHttp2FrameReader others;
  private boolean greeted;
  private boolean inHeaderBlock;

  // The DATA frame that is being read.
  private int dataStreamId;
  private int dataBytesLeft;
  private boolean dataEndsStream;

  FrameReader(HeaderBlocks blocks, InboundFrames frames) {
    this.blocks = blocks;
    this.frames = frames;
    this.others = new DefaultHttp2FrameReader(blocks.decoder());
  }

  /**
   * Reads all complete frames, leaving the remainder in the buffer. A DATA frame is read as it
   * arrives, because waiting for its end would copy every byte of a large response.
   *
   * @throws Http2Exception on a connection error; stream errors go to {@link InboundFrames}
   */
  void read(ChannelHandlerContext ctx, ByteBuf in) throws Http2Exception {
    if (dataBytesLeft > 0) {
      continueData(in);
    }
    while (in.readableBytes() >= HEADER_BYTES && !frames.over()) {
      if (!greeted) {
        greet(in);
      }
      int at = in.readerIndex();
      int length = in.getUnsignedMedium(at);
      if (length > MAX_FRAME_BYTES) {
        throw Http2Exception.connectionError(
            Http2Error.FRAME_SIZE_ERROR,
            "frame of %d bytes, at most %d are allowed",
            length,
            MAX_FRAME_BYTES);
      }
      if (isPlainData(in, at)) {
        beginData(in, at, length);
        continue;
      }
      if (in.readableBytes() < HEADER_BYTES + length) {
        return;
      }
      in.skipBytes(HEADER_BYTES + length);
      readFrame(ctx, in, at, length);
    }
  }

  private void greet(ByteBuf in) throws Http2Exception {
    if (!ServerPreface.isSettings(in)) {
      throw Http2Exception.connectionError(
          Http2Error.PROTOCOL_ERROR, "%s", ServerPreface.describeMismatch(in));
    }
    greeted = true;
  }

  private void readFrame(ChannelHandlerContext ctx, ByteBuf in, int at, int length)
      throws Http2Exception {
    try {
      if (inHeaderBlock || !readPlain(in, at, length)) {
        readOther(ctx, in, at, length);
      }
    } catch (Http2Exception e) {
      resetStreamOrThrow(e);
    }
  }

  private void resetStreamOrThrow(Http2Exception e) throws Http2Exception {
    if (!Http2Exception.isStreamError(e)) {
      throw e;
    }
    frames.streamError(Http2Exception.streamId(e), e.error(), String.valueOf(e.getMessage()));
  }

  /** Returns whether the fast path handled the frame. */
  private boolean readPlain(ByteBuf in, int at, int length) throws Http2Exception {
    int flags = in.getByte(at + FLAGS_AT);
    int streamId = streamId(in, at);
    int payload = at + HEADER_BYTES;
    return switch (in.getByte(at + TYPE_AT)) {
      case Http2FrameTypes.HEADERS -> headers(in, payload, length, flags, streamId);
      case Http2FrameTypes.PING -> ping(in, payload, length, flags, streamId);
      case Http2FrameTypes.WINDOW_UPDATE -> windowUpdate(in, payload, length, streamId);
      default -> false;
    };
  }

  private static int streamId(ByteBuf in, int at) {
    return in.getInt(at + FrameWriter.STREAM_ID_AT) & Integer.MAX_VALUE;
  }

  private boolean isPlainData(ByteBuf in, int at) {
    return in.getByte(at + TYPE_AT) == Http2FrameTypes.DATA
        && (in.getByte(at + FLAGS_AT) & Http2Flags.PADDED) == 0
        && streamId(in, at) != 0
        && !inHeaderBlock;
  }

  private void beginData(ByteBuf in, int at, int length) throws Http2Exception {
    dataStreamId = streamId(in, at);
    dataBytesLeft = length;
    dataEndsStream = (in.getByte(at + FLAGS_AT) & Http2Flags.END_STREAM) != 0;
    in.skipBytes(HEADER_BYTES);
    continueData(in);
  }

  private void continueData(ByteBuf in) throws Http2Exception {
    int at = in.readerIndex();
    int length = Math.min(dataBytesLeft, in.readableBytes());
    in.skipBytes(length);
    dataBytesLeft -= length;
    try {
      frames.data(dataStreamId, in, at, length, 0, dataEndsStream && dataBytesLeft == 0);
    } catch (Http2Exception e) {
      resetStreamOrThrow(e);
    }
  }

  private boolean headers(ByteBuf in, int at, int length, int flags, int streamId)
      throws Http2Exception {
    int odd = Http2Flags.END_HEADERS | Http2Flags.PADDED | PRIORITY_FLAG;
    if (streamId == 0 || (flags & odd) != Http2Flags.END_HEADERS) {
      return false;
    }
    ResponseHead head = blocks.decode(streamId, in, at, length);
    frames.headers(streamId, head, (flags & Http2Flags.END_STREAM) != 0);
    return true;
  }

  private boolean ping(ByteBuf in, int at, int length, int flags, int streamId) {
    if (streamId != 0 || length != Long.BYTES || (flags & Http2Flags.ACK) != 0) {
      return false;
    }
    frames.ping(in.getLong(at));
    return true;
  }

  private boolean windowUpdate(ByteBuf in, int at, int length, int streamId) throws Http2Exception {
    int increment = length == Integer.BYTES ? in.getInt(at) & Integer.MAX_VALUE : 0;
    if (increment == 0) {
      return false;
    }
    frames.windowUpdate(streamId, increment);
    return true;
  }

  private void readOther(ChannelHandlerContext ctx, ByteBuf in, int at, int length)
      throws Http2Exception {
    byte type = in.getByte(at + TYPE_AT);
    boolean ofHeaders =
        type == Http2FrameTypes.HEADERS
            || type == Http2FrameTypes.PUSH_PROMISE
            || type == Http2FrameTypes.CONTINUATION;
    if (ofHeaders) {
      blocks.forget();
      inHeaderBlock = (in.getByte(at + FLAGS_AT) & Http2Flags.END_HEADERS) == 0;
    }
    others.readFrame(ctx, in.slice(at, HEADER_BYTES + length), frames);
  }

  /** Releases any incomplete header block. */
  void close() {
    others.close();
  }
}
