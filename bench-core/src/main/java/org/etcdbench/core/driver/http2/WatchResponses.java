package org.etcdbench.core.driver.http2;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.etcdbench.core.util.ResponseLimit;
import org.jspecify.annotations.Nullable;

/**
 * Parses watch responses incrementally. A response that arrives in one piece, as nearly all do, is
 * read without copying.
 */
final class WatchResponses {
  private static final int PREFIX_BYTES = 5;

  /** Members fragment responses that exceed the request size limit. */
  private static final int MAX_MESSAGE_BYTES = ResponseLimit.BYTES;

  // WatchResponse fields. etcd sends the watch ID before the events.
  private static final int WATCH_ID = 2;
  private static final int CREATED = 3;
  private static final int CANCELED = 4;
  private static final int COMPACT_REVISION = 5;
  private static final int CANCEL_REASON = 6;
  private static final int EVENTS = 11;

  // Event fields
  private static final int TYPE = 1;
  private static final int PAIR = 2;

  // KeyValue fields
  private static final int MOD_REVISION = 3;
  private static final int VALUE = 5;

  /** Receives the parsed responses. */
  interface Receiver {
    /** Called for each created watcher, in request order. */
    void created(long watchId);

    /** Called for each put event. */
    void written(long watchId, long revision, ByteBuf in, int valueAt, int valueLength);

    /** Called for each delete event. */
    void deleted();
  }

  private final Receiver receiver;
  private final MessageReader response = new MessageReader();
  private final MessageReader event = new MessageReader();
  private final MessageReader pair = new MessageReader();

  /** Accumulates a partially received response. */
  private final ByteBuf begun = Unpooled.buffer();

  WatchResponses(Receiver receiver) {
    this.receiver = receiver;
  }

  /** Consumes more input; returns the status that ends the stream, or null to continue. */
  @Nullable Status read(ByteBuf in, int from, int length) {
    int at = from;
    int end = from + length;
    Status over = null;
    while (at < end && over == null) {
      if (begun.isReadable()) {
        int missing = Math.min(missing(), end - at);
        begun.writeBytes(in, at, missing);
        at += missing;
        if (begun.readableBytes() == PREFIX_BYTES && size(begun, 0) > MAX_MESSAGE_BYTES) {
          over =
              Status.RESOURCE_EXHAUSTED.withDescription(
                  "a response of " + size(begun, 0) + " bytes is too large");
        } else if (missing() == 0) {
          over = message(begun, 0);
          begun.clear();
        }
      } else if (end - at >= PREFIX_BYTES && end - at - PREFIX_BYTES >= size(in, at)) {
        over = message(in, at);
        at += PREFIX_BYTES + (int) size(in, at);
      } else {
        begun.writeByte(in.getByte(at++));
      }
    }
    return over;
  }

  private static long size(ByteBuf in, int at) {
    return in.getUnsignedInt(at + 1);
  }

  /** The bytes still needed to complete the current prefix or message. */
  private int missing() {
    int have = begun.readableBytes();
    return have < PREFIX_BYTES ? PREFIX_BYTES - have : PREFIX_BYTES + (int) size(begun, 0) - have;
  }

  private @Nullable Status message(ByteBuf in, int at) {
    if (in.getByte(at) != 0) {
      return Status.INTERNAL.withDescription(
          "received a compressed message although compression was not requested");
    }
    long watchId = 0;
    boolean created = false;
    boolean canceled = false;
    String reason = "";
    response.over(in, at + PREFIX_BYTES, (int) size(in, at));
    while (response.next()) {
      switch (response.field()) {
        case WATCH_ID -> watchId = response.number();
        case CREATED -> created = response.number() != 0;
        case CANCELED -> canceled = response.number() != 0;
        case COMPACT_REVISION ->
            reason = "the history is compacted up to revision " + response.number();
        case CANCEL_REASON ->
            reason = in.toString(response.contentAt(), response.length(), StandardCharsets.UTF_8);
        case EVENTS -> event(watchId, in);
        default -> {}
      }
    }
    if (response.malformed() || event.malformed() || pair.malformed()) {
      return Status.INTERNAL.withDescription("received a malformed watch response");
    }
    if (canceled) {
      return Status.FAILED_PRECONDITION.withDescription("the member canceled a watch: " + reason);
    }
    if (created) {
      receiver.created(watchId);
    }
    return null;
  }

  private void event(long watchId, ByteBuf in) {
    event.over(in, response.contentAt(), response.length());
    boolean deleted = false;
    long revision = 0;
    int valueAt = 0;
    int valueLength = 0;
    while (event.next()) {
      if (event.field() == TYPE) {
        deleted = event.number() != 0;
      } else if (event.field() == PAIR) {
        pair.over(in, event.contentAt(), event.length());
        while (pair.next()) {
          if (pair.field() == MOD_REVISION) {
            revision = pair.number();
          } else if (pair.field() == VALUE) {
            valueAt = pair.contentAt();
            valueLength = pair.length();
          }
        }
      }
    }
    if (event.malformed() || pair.malformed()) {
      return;
    }
    if (deleted) {
      receiver.deleted();
    } else {
      receiver.written(watchId, revision, in, valueAt, valueLength);
    }
  }
}
