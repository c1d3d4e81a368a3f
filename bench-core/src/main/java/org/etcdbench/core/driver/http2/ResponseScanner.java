package org.etcdbench.core.driver.http2;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import org.etcdbench.core.util.ResponseLimit;
import org.jspecify.annotations.Nullable;

/**
 * Scans a unary response incrementally, recording only whether it is well-formed and whether a key
 * was found.
 */
final class ResponseScanner {
  /** {@code RangeResponse.kvs}. */
  private static final int KVS = 2;

  /** {@code RangeResponse.count}. */
  private static final int COUNT = 4;

  /** {@code TxnResponse.succeeded} and {@code DeleteRangeResponse.deleted}. */
  private static final int SUCCEEDED = 2;

  private static final int MAX_VARINT_BITS = 63;

  private static final int PREFIX_BYTES = 5;

  private static final int VARINT = 0;
  private static final int FIXED64 = 1;
  private static final int LENGTH_DELIMITED = 2;
  private static final int FIXED32 = 5;

  /** Parser states, named after the element that the next byte belongs to. */
  private static final int IN_PREFIX = 0;

  private static final int IN_TAG = 1;
  private static final int IN_NUMBER = 2;
  private static final int IN_LENGTH = 3;
  private static final int IN_CONTENT = 4;

  private int state;
  private int prefixBytes;
  private long messageBytes;
  private long varint;
  private int varintBits;
  private long field;
  private long skip;
  private boolean complete;
  private boolean found;
  private @Nullable PageEnd page;

  /** Also extracts this response's pagination state into {@code end}. */
  void collectPageEnd(PageEnd end) {
    page = end;
  }

  /** Resets the scanner for the next response. */
  void restart() {
    state = IN_PREFIX;
    prefixBytes = 0;
    messageBytes = 0;
    varint = 0;
    varintBits = 0;
    complete = false;
    found = false;
    page = null;
  }

  /** Whether the whole message was read. */
  boolean complete() {
    return complete;
  }

  /** Whether only part of a message was read. */
  boolean cutOff() {
    return !complete && prefixBytes > 0;
  }

  /** Whether the response has a key-value pair, a nonzero count or a successful comparison. */
  boolean found() {
    return found;
  }

  /** Consumes more input; returns an error status, or null if valid so far. */
  @Nullable Status read(ByteBuf in, int from, int length) {
    int at = from;
    int end = from + length;
    while (at < end) {
      if (state == IN_CONTENT) {
        long step = Math.min(skip, end - at);
        if (page != null) {
          page.content(field, in, at, (int) step);
        }
        at += (int) step;
        skip -= step;
        messageBytes -= step;
        if (skip == 0) {
          fieldEnds();
        }
      } else if (state == IN_PREFIX && prefixBytes == 0 && end - at >= PREFIX_BYTES) {
        Status wrong = wholePrefix(in, at);
        if (wrong != null) {
          return wrong;
        }
        at += PREFIX_BYTES;
      } else {
        Status wrong = next(in.getByte(at++));
        if (wrong != null) {
          return wrong;
        }
      }
    }
    return null;
  }

  private @Nullable Status next(byte b) {
    if (state == IN_PREFIX) {
      return prefix(b);
    }
    messageBytes--;
    if (varintBits > MAX_VARINT_BITS) {
      return malformed("a varint is too long");
    }
    varint |= (long) (b & 0x7f) << varintBits;
    varintBits += 7;
    if (b < 0) {
      return messageBytes == 0 ? malformed("it ends within a field") : null;
    }
    long value = varint;
    varint = 0;
    varintBits = 0;
    return number(value);
  }

  private @Nullable Status wholePrefix(ByteBuf in, int at) {
    byte flag = in.getByte(at);
    if (flag != 0) {
      return badFlag(flag);
    }
    prefixBytes = PREFIX_BYTES;
    messageBytes = in.getUnsignedInt(at + 1);
    return prefixEnds();
  }

  private static Status badFlag(byte flag) {
    return Status.INTERNAL.withDescription(
        flag == 1
            ? "Can't decode compressed gRPC message as compression not configured"
            : "gRPC frame header malformed: reserved bits not zero");
  }

  /** Consumes one byte of a gRPC prefix that is split across frames. */
  private @Nullable Status prefix(byte b) {
    if (complete) {
      return Status.INTERNAL.withDescription("More than one value received for unary call");
    }
    if (prefixBytes == 0 && b != 0) {
      return badFlag(b);
    }
    if (prefixBytes > 0) {
      messageBytes = (messageBytes << 8) | (b & 0xff);
    }
    return ++prefixBytes < PREFIX_BYTES ? null : prefixEnds();
  }

  private @Nullable Status prefixEnds() {
    if (messageBytes > ResponseLimit.BYTES) {
      return Status.RESOURCE_EXHAUSTED.withDescription(
          "gRPC message exceeds maximum size " + ResponseLimit.BYTES + ": " + messageBytes);
    }
    fieldEnds();
    return null;
  }

  /** Advances to the next field or the end of the message. */
  private void fieldEnds() {
    complete = messageBytes == 0;
    state = complete ? IN_PREFIX : IN_TAG;
  }

  private @Nullable Status number(long value) {
    return switch (state) {
      case IN_TAG -> tag(value);
      case IN_LENGTH -> {
        found |= field == KVS;
        if (page != null) {
          page.begins(field);
        }
        yield content(value);
      }
      default -> {
        found |= (field == COUNT || field == SUCCEEDED) && value != 0;
        if (page != null) {
          page.number(field, value);
        }
        fieldEnds();
        yield null;
      }
    };
  }

  private @Nullable Status tag(long value) {
    field = value >>> 3;
    if (field == 0) {
      return malformed("a field has number 0");
    }
    if (messageBytes == 0) {
      return malformed("it ends within a field");
    }
    return switch ((int) (value & 7)) {
      case VARINT -> in(IN_NUMBER);
      case LENGTH_DELIMITED -> in(IN_LENGTH);
      case FIXED64 -> content(Long.BYTES);
      case FIXED32 -> content(Integer.BYTES);
      default -> malformed("a field has an unknown wire type");
    };
  }

  private @Nullable Status in(int newState) {
    state = newState;
    return null;
  }

  private @Nullable Status content(long length) {
    if (length < 0 || length > messageBytes) {
      return malformed("it ends within a field");
    }
    skip = length;
    state = IN_CONTENT;
    if (skip == 0) {
      fieldEnds();
    }
    return null;
  }

  private static Status malformed(String how) {
    return Status.INTERNAL.withDescription("Invalid protobuf byte sequence: " + how);
  }
}
