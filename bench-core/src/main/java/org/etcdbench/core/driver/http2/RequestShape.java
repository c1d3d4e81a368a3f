package org.etcdbench.core.driver.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * A pre-encoded template for requests that differ only in stream ID, key and value. Holds the DATA
 * frame up to the value, and patches it for each request. Not thread-safe.
 */
public final class RequestShape {
  private static final int GRPC_PREFIX_BYTES = 5;
  private static final int MESSAGE_AT = FrameWriter.HEADER_BYTES;

  private static final int PUT_KEY = 1;
  private static final int PUT_VALUE = 2;
  private static final int RANGE_KEY = 1;
  private static final int RANGE_END = 2;
  private static final int RANGE_LIMIT = 3;
  private static final int RANGE_REVISION = 4;
  private static final int RANGE_SERIALIZABLE = 7;
  private static final int RANGE_KEYS_ONLY = 8;
  private static final int RANGE_COUNT_ONLY = 9;
  private static final int NOTHING_LEFT_OUT = 0;
  private static final int DELETE_KEY = 1;
  private static final int TXN_COMPARE = 1;
  private static final int TXN_SUCCESS = 2;
  private static final int TXN_FAILURE = 3;
  private static final int COMPARE_RESULT = 1;
  private static final int COMPARE_TARGET = 2;
  private static final int COMPARE_KEY = 3;
  private static final int COMPARE_MOD_REVISION = 6;
  private static final int EQUAL = 0;
  private static final int NOT_EQUAL = 3;
  private static final int MOD_REVISION = 2;
  private static final int OP_RANGE = 1;
  private static final int OP_PUT = 2;
  private static final int OP_DELETE = 3;
  private static final int WATCH_CREATE = 1;
  private static final int WATCH_KEY = 1;
  private static final int WATCH_END = 2;
  private static final int WATCH_REVISION = 3;
  private static final int WATCH_PREV_KV = 6;
  private static final int WATCH_FRAGMENT = 8;

  private final KvMethod method;
  private final int lastFlags;
  private final byte[] frame;
  private final int[] keysAt;
  private final int keyLength;
  private final int valueLength;

  /** The distance between a request's keys in its array; 0 if it has one key. */
  private final int keyStride;

  private RequestShape(
      KvMethod method, ByteBuf fields, int[] keysAt, int keyLength, int valueLength) {
    this(method, fields, keysAt, keyLength, 0, valueLength);
  }

  private RequestShape(
      KvMethod method,
      ByteBuf fields,
      int[] keysAt,
      int keyLength,
      int keyStride,
      int valueLength) {
    this.method = method;
    this.keyStride = keyStride;
    this.lastFlags = Http2Flags.END_STREAM;
    this.keysAt = Arrays.stream(keysAt).map(at -> MESSAGE_AT + GRPC_PREFIX_BYTES + at).toArray();
    this.keyLength = keyLength;
    this.valueLength = valueLength;
    int protobufLength = fields.readableBytes() + valueLength;
    ByteBuf all = Unpooled.buffer();
    FrameWriter.header(all, GRPC_PREFIX_BYTES + protobufLength, Http2FrameTypes.DATA, lastFlags, 0);
    all.writeByte(0).writeInt(protobufLength).writeBytes(fields);
    this.frame = ByteBufUtil.getBytes(all);
  }

  /** Creates a shape for whole messages that leave the stream open. */
  private RequestShape(KvMethod method, ByteBuf messages, int[] keysAt, int keyLength) {
    this.method = method;
    this.lastFlags = 0;
    this.keysAt = Arrays.stream(keysAt).map(at -> MESSAGE_AT + at).toArray();
    this.keyLength = keyLength;
    this.keyStride = 0;
    this.valueLength = 0;
    ByteBuf all = Unpooled.buffer();
    FrameWriter.header(all, messages.readableBytes(), Http2FrameTypes.DATA, lastFlags, 0);
    this.frame = ByteBufUtil.getBytes(all.writeBytes(messages));
  }

  /** A {@code PutRequest} with a key and a value of these sizes in bytes. */
  public static RequestShape put(int keyLength, int valueLength) {
    ByteBuf fields = Unpooled.buffer();
    int keyAt = MessageWriter.emptyKey(fields, PUT_KEY, keyLength);
    MessageWriter.field(fields, PUT_VALUE, valueLength);
    return new RequestShape(KvMethod.PUT, fields, new int[] {keyAt}, keyLength, valueLength);
  }

  /** A {@code DeleteRangeRequest} for one key of this size in bytes. */
  public static RequestShape delete(int keyLength) {
    ByteBuf fields = Unpooled.buffer();
    int keyAt = MessageWriter.emptyKey(fields, DELETE_KEY, keyLength);
    return new RequestShape(KvMethod.DELETE_RANGE, fields, new int[] {keyAt}, keyLength, 0);
  }

  /** A {@code RangeRequest} for one key of this size in bytes. */
  public static RequestShape range(int keyLength, boolean serializable) {
    return range(keyLength, new byte[0], 0, serializable, NOTHING_LEFT_OUT);
  }

  /**
   * A {@code RangeRequest} for at most {@code limit} keys.
   *
   * @param end the exclusive range end; a single zero byte for no upper bound
   */
  public static RequestShape list(int keyLength, byte[] end, int limit, boolean serializable) {
    return range(keyLength, end, limit, serializable, NOTHING_LEFT_OUT);
  }

  /**
   * A {@code RangeRequest} at a given revision.
   *
   * @param end the exclusive range end; empty for a single key
   * @param limit 0 for no limit
   * @param revision 0 for the current revision
   */
  public static RequestShape past(
      int keyLength, byte[] end, int limit, boolean serializable, long revision) {
    return range(keyLength, end, limit, serializable, NOTHING_LEFT_OUT, revision);
  }

  /** A keys-only {@code RangeRequest} for at most {@code limit} keys. */
  public static RequestShape keys(int keyLength, byte[] end, int limit, boolean serializable) {
    return range(keyLength, end, limit, serializable, RANGE_KEYS_ONLY);
  }

  /** A count-only {@code RangeRequest}. */
  public static RequestShape count(int keyLength, byte[] end, boolean serializable) {
    return range(keyLength, end, 0, serializable, RANGE_COUNT_ONLY);
  }

  private static RequestShape range(
      int keyLength, byte[] end, int limit, boolean serializable, int leavingOut) {
    return range(keyLength, end, limit, serializable, leavingOut, 0);
  }

  private static RequestShape range(
      int keyLength, byte[] end, int limit, boolean serializable, int leavingOut, long revision) {
    ByteBuf fields = Unpooled.buffer();
    int keyAt = MessageWriter.emptyKey(fields, RANGE_KEY, keyLength);
    MessageWriter.field(fields, RANGE_END, end.length);
    fields.writeBytes(end);
    if (limit > 0) {
      MessageWriter.varint(fields.writeByte(RANGE_LIMIT << 3), limit);
    }
    if (revision > 0) {
      MessageWriter.varint(fields.writeByte(RANGE_REVISION << 3), revision);
    }
    if (serializable) {
      fields.writeByte(RANGE_SERIALIZABLE << 3).writeByte(1);
    }
    if (leavingOut != NOTHING_LEFT_OUT) {
      fields.writeByte(leavingOut << 3).writeByte(1);
    }
    return new RequestShape(KvMethod.RANGE, fields, new int[] {keyAt}, keyLength, 0);
  }

  /**
   * A {@code TxnRequest} that writes a key if it exists (nonzero mod revision), and reads it
   * otherwise. The write branch is encoded last, because the value ends the message.
   */
  public static RequestShape update(int keyLength, int valueLength) {
    return change(keyLength, valueLength, NOT_EQUAL);
  }

  /**
   * A {@code TxnRequest} that writes several keys without a comparison. The request's value is that
   * of the last key; the others get fixed random values of the same length.
   */
  public static RequestShape puts(int count, int keyLength, int valueLength) {
    SplittableRandom random = new SplittableRandom(count);
    byte[] value = new byte[valueLength];
    ByteBuf fields = Unpooled.buffer();
    int[] keysAt = new int[count];
    for (int i = 0; i < count; i++) {
      boolean last = i == count - 1;
      ByteBuf put = Unpooled.buffer();
      int inPut = MessageWriter.emptyKey(put, PUT_KEY, keyLength);
      MessageWriter.field(put, PUT_VALUE, valueLength);
      if (!last) {
        random.nextBytes(value);
        put.writeBytes(value);
      }
      keysAt[i] =
          MessageWriter.nested(fields, TXN_SUCCESS, OP_PUT, put, last ? valueLength : 0) + inPut;
    }
    return new RequestShape(KvMethod.TXN, fields, keysAt, keyLength, keyLength, valueLength);
  }

  /** Returns this put or range as the only operation of a {@code TxnRequest}. */
  public RequestShape inTxn() {
    int operation =
        switch (method) {
          case PUT -> OP_PUT;
          case RANGE -> OP_RANGE;
          default -> throw new IllegalStateException(method + " cannot be sent in a transaction");
        };
    int fieldsAt = MESSAGE_AT + GRPC_PREFIX_BYTES;
    ByteBuf inner = Unpooled.wrappedBuffer(frame, fieldsAt, frame.length - fieldsAt);
    ByteBuf fields = Unpooled.buffer();
    int innerAt = MessageWriter.nested(fields, TXN_SUCCESS, operation, inner, valueLength);
    int[] keyAt = {innerAt + keysAt[0] - fieldsAt};
    return new RequestShape(KvMethod.TXN, fields, keyAt, keyLength, valueLength);
  }

  /** A {@code TxnRequest} that deletes a key of this size if it exists, and reads it otherwise. */
  public static RequestShape remove(int keyLength) {
    ByteBuf range = Unpooled.buffer();
    int inRange = MessageWriter.emptyKey(range, RANGE_KEY, keyLength);
    ByteBuf delete = Unpooled.buffer();
    int inDelete = MessageWriter.emptyKey(delete, DELETE_KEY, keyLength);
    ByteBuf compare = Unpooled.buffer();
    int inCompare = compare(compare, keyLength, NOT_EQUAL);
    ByteBuf fields = Unpooled.buffer();
    int compareAt = MessageWriter.nested(fields, TXN_COMPARE, compare, 0);
    int rangeAt = MessageWriter.nested(fields, TXN_FAILURE, OP_RANGE, range, 0);
    int deleteAt = MessageWriter.nested(fields, TXN_SUCCESS, OP_DELETE, delete, 0);
    int[] keysAt = {compareAt + inCompare, rangeAt + inRange, deleteAt + inDelete};
    return new RequestShape(KvMethod.TXN, fields, keysAt, keyLength, 0);
  }

  /** Encodes a comparison of the key's mod revision with 0, and returns the key's offset. */
  private static int compare(ByteBuf out, int keyLength, int result) {
    if (result != EQUAL) {
      out.writeByte(COMPARE_RESULT << 3).writeByte(result);
    }
    out.writeByte(COMPARE_TARGET << 3).writeByte(MOD_REVISION);
    int keyAt = MessageWriter.emptyKey(out, COMPARE_KEY, keyLength);
    out.writeByte(COMPARE_MOD_REVISION << 3).writeByte(0);
    return keyAt;
  }

  /** A {@code TxnRequest} that writes a key if it does not exist, and reads it otherwise. */
  public static RequestShape create(int keyLength, int valueLength) {
    return change(keyLength, valueLength, EQUAL);
  }

  private static RequestShape change(int keyLength, int valueLength, int result) {
    ByteBuf range = Unpooled.buffer();
    int inRange = MessageWriter.emptyKey(range, RANGE_KEY, keyLength);
    ByteBuf put = Unpooled.buffer();
    int inPut = MessageWriter.emptyKey(put, PUT_KEY, keyLength);
    MessageWriter.field(put, PUT_VALUE, valueLength);
    ByteBuf compare = Unpooled.buffer();
    int inCompare = compare(compare, keyLength, result);

    ByteBuf fields = Unpooled.buffer();
    int compareAt = MessageWriter.nested(fields, TXN_COMPARE, compare, 0);
    int rangeAt = MessageWriter.nested(fields, TXN_FAILURE, OP_RANGE, range, 0);
    int putAt = MessageWriter.nested(fields, TXN_SUCCESS, OP_PUT, put, valueLength);
    int[] keysAt = {compareAt + inCompare, rangeAt + inRange, putAt + inPut};
    return new RequestShape(KvMethod.TXN, fields, keysAt, keyLength, valueLength);
  }

  /**
   * One {@code WatchRequest} per watcher, all for the same keys, with fragmentation of large
   * responses enabled.
   *
   * @param end the exclusive range end; a single zero byte for no upper bound
   * @param revision the start revision; 0 for the next write
   * @param prevKv whether events include the previous value
   */
  public static RequestShape watch(
      int watchers, byte[] from, byte[] end, long revision, boolean prevKv) {
    ByteBuf create = Unpooled.buffer();
    MessageWriter.field(create, WATCH_KEY, from.length);
    create.writeBytes(from);
    MessageWriter.field(create, WATCH_END, end.length);
    create.writeBytes(end);
    watchOptions(create, revision, prevKv);
    ByteBuf request = Unpooled.buffer();
    MessageWriter.nested(request, WATCH_CREATE, create, 0);
    ByteBuf all = Unpooled.buffer();
    for (int i = 0; i < watchers; i++) {
      all.writeByte(0).writeInt(request.readableBytes()).writeBytes(request.duplicate());
    }
    return new RequestShape(KvMethod.WATCH, all, new int[0], 0);
  }

  /** A {@code WatchRequest} for one key of this size in bytes; otherwise like {@link #watch}. */
  public static RequestShape watchKey(int keyLength, long revision, boolean prevKv) {
    ByteBuf create = Unpooled.buffer();
    int inCreate = MessageWriter.emptyKey(create, WATCH_KEY, keyLength);
    watchOptions(create, revision, prevKv);
    ByteBuf request = Unpooled.buffer();
    int createAt = MessageWriter.nested(request, WATCH_CREATE, create, 0);
    ByteBuf message =
        Unpooled.buffer().writeByte(0).writeInt(request.readableBytes()).writeBytes(request);
    int[] keyAt = {GRPC_PREFIX_BYTES + createAt + inCreate};
    return new RequestShape(KvMethod.WATCH, message, keyAt, keyLength);
  }

  private static void watchOptions(ByteBuf create, long revision, boolean prevKv) {
    if (revision > 0) {
      MessageWriter.varint(create.writeByte(WATCH_REVISION << 3), revision);
    }
    if (prevKv) {
      create.writeByte(WATCH_PREV_KV << 3).writeByte(1);
    }
    create.writeByte(WATCH_FRAGMENT << 3).writeByte(1);
  }

  /** A request whose whole encoded message takes the place of the value. */
  static RequestShape message(KvMethod method, int length) {
    return new RequestShape(method, Unpooled.EMPTY_BUFFER, new int[0], 0, length);
  }

  KvMethod method() {
    return method;
  }

  /** The flags of the request's last DATA frame. */
  int lastFlags() {
    return lastFlags;
  }

  /** The size of the gRPC message with its prefix, which is the total DATA payload. */
  int messageBytes() {
    return frame.length - MESSAGE_AT + valueLength;
  }

  private void writeKey(byte[] key) {
    for (int i = 0; i < keysAt.length; i++) {
      System.arraycopy(key, i * keyStride, frame, keysAt[i], keyLength);
    }
  }

  /** Writes the whole request as a single DATA frame. */
  void writeFrame(ByteBuf out, int streamId, byte[] key, byte[] value) {
    FrameWriter.patchInt(frame, FrameWriter.STREAM_ID_AT, streamId);
    writeKey(key);
    out.writeBytes(frame);
    if (valueLength > 0) {
      out.writeBytes(value, 0, valueLength);
    }
  }

  /** Writes a part of the message, without a frame around it. */
  void writePart(ByteBuf out, byte[] key, byte[] value, int from, int length) {
    writeKey(key);
    int headBytes = frame.length - MESSAGE_AT;
    int ofHead = Math.max(0, Math.min(length, headBytes - from));
    if (ofHead > 0) {
      out.writeBytes(frame, MESSAGE_AT + from, ofHead);
    }
    if (length > ofHead) {
      out.writeBytes(value, from + ofHead - headBytes, length - ofHead);
    }
  }
}
