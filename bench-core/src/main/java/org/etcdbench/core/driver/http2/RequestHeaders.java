package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The HPACK-encoded HEADERS frames of one connection's requests (RFC 7541). A field enters the
 * dynamic table on first use and then takes one byte; fields that do not fit remain literals.
 * Nothing is evicted, so each method's frame is cached.
 *
 * <p>{@code grpc-timeout} is omitted, because it makes the server keep a timer for each call. The
 * client enforces deadlines with RST_STREAM.
 */
final class RequestHeaders {
  /** The default dynamic table size (RFC 7541), which fits all request fields. */
  private static final int MAX_TABLE_BYTES = 4096;

  private static final int ENTRY_OVERHEAD_BYTES = 32;
  private static final int FIRST_DYNAMIC_INDEX = 62;
  private static final int METHOD_POST = 0x83;
  private static final int SCHEME_HTTP = 0x86;
  private static final int SCHEME_HTTPS = 0x87;
  private static final int INDEXED = 0x80;
  private static final int LITERAL_INDEXING = 0x40;
  private static final int TABLE_SIZE_UPDATE = 0x20;
  private static final int LITERAL = 0x00;

  /** A header field; {@code staticName} is its name's static table index, or 0 if it has none. */
  private record Field(int staticName, String name, String value) {
    int bytes() {
      return name.length() + value.length() + ENTRY_OVERHEAD_BYTES;
    }
  }

  private final int scheme;
  private final List<Field> common;
  private @Nullable String token;
  private final Map<KvMethod, byte[]> frames = new EnumMap<>(KvMethod.class);
  private final List<Field> table = new ArrayList<>();
  private int tableBytes;
  private int limitBytes = MAX_TABLE_BYTES;
  private boolean limitChanged;

  /** Creates the headers for the server at {@code authority} (host and port). */
  RequestHeaders(String authority, boolean https) {
    this.scheme = https ? SCHEME_HTTPS : SCHEME_HTTP;
    this.common =
        List.of(
            new Field(1, ":authority", authority),
            new Field(0, "te", "trailers"),
            new Field(31, "content-type", "application/grpc"),
            new Field(58, "user-agent", "etcd-bench"));
  }

  /** Applies the peer's new limit on the dynamic table size. */
  void tableLimit(long bytes) {
    int limit = (int) Math.min(bytes, MAX_TABLE_BYTES);
    if (limit != limitBytes) {
      limitBytes = limit;
      limitChanged = true;
      forgetAll();
    }
  }

  private void forgetAll() {
    table.clear();
    tableBytes = 0;
    frames.clear();
  }

  /**
   * Returns the next request's frame, in which the caller must set the stream ID.
   *
   * @param current the auth token; the same instance until it changes
   */
  // Hot path; an equal but distinct token only causes the frame to be rebuilt.
  @SuppressWarnings("ReferenceEquality")
  byte[] frame(KvMethod method, @Nullable String current) {
    if (current != token) {
      token = current;
      // Clear the table, so that old tokens never crowd out the new one.
      limitChanged |= !table.isEmpty();
      forgetAll();
    }
    byte[] made = frames.get(method);
    return made != null ? made : make(method);
  }

  private byte[] make(KvMethod method) {
    ByteBuf block = Unpooled.buffer();
    boolean cacheable = !limitChanged;
    if (limitChanged) {
      // Signal size 0 first, which clears the peer's table.
      integer(block, TABLE_SIZE_UPDATE, 5, 0);
      integer(block, TABLE_SIZE_UPDATE, 5, limitBytes);
      limitChanged = false;
    }
    block.writeByte(METHOD_POST).writeByte(scheme);
    cacheable &= write(block, new Field(4, ":path", method.path()));
    for (Field field : common) {
      cacheable &= write(block, field);
    }
    if (token != null) {
      cacheable &= write(block, new Field(0, "token", token));
    }
    ByteBuf frame = Unpooled.buffer();
    FrameWriter.header(
        frame, block.readableBytes(), Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, 0);
    byte[] bytes = ByteBufUtil.getBytes(frame.writeBytes(block));
    if (cacheable) {
      frames.put(method, bytes);
    }
    return bytes;
  }

  /** Encodes a field, and returns whether its encoding will be the same next time. */
  private boolean write(ByteBuf out, Field field) {
    int at = table.indexOf(field);
    if (at >= 0) {
      integer(out, INDEXED, 7, FIRST_DYNAMIC_INDEX + table.size() - 1 - at);
      return true;
    }
    boolean fits = tableBytes + field.bytes() <= limitBytes;
    integer(out, fits ? LITERAL_INDEXING : LITERAL, fits ? 6 : 4, field.staticName());
    if (field.staticName() == 0) {
      string(out, field.name());
    }
    string(out, field.value());
    if (fits) {
      table.add(field);
      tableBytes += field.bytes();
      // A new entry shifts the indexes in cached frames.
      frames.clear();
    }
    return !fits;
  }

  private static void string(ByteBuf out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    integer(out, 0, 7, bytes.length);
    out.writeBytes(bytes);
  }

  /** Encodes a prefixed integer (RFC 7541 §5.1). */
  private static void integer(ByteBuf out, int pattern, int prefixBits, int value) {
    int max = (1 << prefixBits) - 1;
    if (value < max) {
      out.writeByte(pattern | value);
      return;
    }
    out.writeByte(pattern | max);
    int rest = value - max;
    while (rest >= 0x80) {
      out.writeByte((rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    out.writeByte(rest);
  }
}
