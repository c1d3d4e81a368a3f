package org.etcdbench.core.driver.http2;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * A reusable call with one request and one response. {@link PinnedChannel} and its transport manage
 * the package-private fields.
 */
public abstract class UnaryCall {
  private static final byte[] NONE = {};

  // The request
  private RequestShape shape = RequestShape.range(0, false);
  private byte[] key = NONE;
  private byte[] value = NONE;
  private boolean resent;

  // Response state
  private final ResponseScanner scanner = new ResponseScanner();
  private @Nullable ByteBuf response;
  private boolean headersReceived;
  private boolean started;
  private boolean closedByServer;
  private @Nullable Status status;

  // Position in the deadline list, managed by OpenCalls
  @Nullable UnaryCall older;
  @Nullable UnaryCall newer;
  long deadlineNs;
  boolean hasDeadline;

  // Stream state, managed by the transport, which is null while the call is queued
  @Nullable Http2Transport transport;
  @Nullable String sentToken;
  int streamId;
  int sentBytes;
  int sendWindow;
  int receivedBytes;

  /**
   * Resets the call for a new request. The arrays must not change until the call ends.
   *
   * @param shape must match the key and value lengths
   */
  protected final void ask(RequestShape shape, byte[] key, byte[] value) {
    this.shape = shape;
    this.key = key;
    this.value = value;
    resent = false;
    scanner.restart();
    response = null;
    headersReceived = false;
    started = false;
    closedByServer = false;
    status = null;
    transport = null;
    sentToken = null;
    sentBytes = 0;
    receivedBytes = 0;
  }

  /** Resets the call for a page request, and collects its pagination state in {@code end}. */
  protected final void askPage(RequestShape range, byte[] from, PageEnd end) {
    ask(range, from, NONE);
    scanner.collectPageEnd(end);
  }

  /**
   * Resets the call for an encoded protobuf message.
   *
   * @param into receives the response, with its gRPC prefix
   */
  protected final void askMessage(KvMethod method, byte[] message, ByteBuf into) {
    ask(RequestShape.message(method, message.length), NONE, message);
    response = into;
  }

  /**
   * Sets the key of a request that leaves its stream open. If the stream is open, this sends the
   * request again, which requires that the server has answered the previous one.
   */
  protected final void askWith(byte[] otherKey) {
    key = otherKey;
    sentBytes = 0;
    if (transport != null) {
      transport.sendAgain(this);
    }
  }

  /**
   * Called on success, after which the call may be reused.
   *
   * @param found whether the response found the key
   */
  protected abstract void succeeded(boolean found);

  /** Called on failure, after which the call may be reused. */
  protected abstract void failed(Status status);

  /** The auth token that was sent; null if there was none or the call was not sent. */
  protected final @Nullable String sentToken() {
    return sentToken;
  }

  final RequestShape shape() {
    return shape;
  }

  final byte[] key() {
    return key;
  }

  final byte[] value() {
    return value;
  }

  final int unsentBytes() {
    return shape.messageBytes() - sentBytes;
  }

  /**
   * Whether the call may be sent again if the server declares it unprocessed. Response headers
   * contradict such a declaration, so the call may have been applied.
   */
  final boolean mayResend() {
    return !resent && !headersReceived;
  }

  /** Uses up the call's one resend, and makes it an unsent call. It must have left its stream. */
  final void rewind() {
    resent = true;
    sentToken = null;
    sentBytes = 0;
    receivedBytes = 0;
  }

  /** Whether the call has its final status. */
  final boolean ended() {
    return status != null;
  }

  /** Whether both sides are done with its stream. */
  final boolean streamClosed() {
    return closedByServer && unsentBytes() == 0;
  }

  final void end(Status how) {
    status = how;
  }

  /** Invokes the success or failure callback. */
  final void report() {
    Status how = status == null ? Status.INTERNAL : status;
    if (how.isOk()) {
      succeeded(scanner.found());
    } else {
      failed(how);
    }
  }

  final void headers(ResponseHead head, boolean endOfStream) {
    headersReceived = true;
    closedByServer = endOfStream;
    if (endOfStream) {
      end(finalStatus(started ? head.asTrailers() : head.asWhole()));
    } else if (started) {
      end(Status.INTERNAL.withDescription("Received headers twice"));
    } else if (!head.informational()) {
      started = true;
      if (head.asStart() != null) {
        end(head.asStart());
      }
    }
  }

  /** Returns the trailers' status, or an error if it is OK but the response is incomplete. */
  Status finalStatus(Status trailers) {
    if (!trailers.isOk() || scanner.complete()) {
      return trailers;
    }
    return Status.INTERNAL.withDescription(
        scanner.cutOff()
            ? "Encountered end-of-stream mid-frame"
            : "No value received for unary call");
  }

  final void data(ByteBuf in, int at, int length, boolean endOfStream) {
    closedByServer = endOfStream;
    if (!started) {
      end(Status.INTERNAL.withDescription("headers not received before payload"));
      return;
    }
    Status wrong = read(in, at, length);
    if (wrong != null) {
      end(wrong);
    } else if (endOfStream) {
      end(Status.INTERNAL.withDescription("Received unexpected EOS on DATA frame from server"));
    }
  }

  /** Consumes part of the response; returns an error status, or null if valid so far. */
  @Nullable Status read(ByteBuf in, int at, int length) {
    if (response != null) {
      response.writeBytes(in, at, length);
    }
    return scanner.read(in, at, length);
  }
}
