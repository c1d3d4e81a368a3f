package org.etcdbench.core.driver.http2;

import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;

/**
 * Inbound flow control. A window limits the bytes per round trip, so both have the largest size to
 * which etcd's Go client grows its own ({@code bdpLimit} in grpc-go).
 */
final class ReceiveWindow {
  static final int STREAM_BYTES = 16 << 20;
  static final int CONNECTION_BYTES = 16 << 20;

  private final Outbox outbox;
  private int connectionReceived;

  ReceiveWindow(Outbox outbox) {
    this.outbox = outbox;
  }

  /** Counts received data against the connection window. */
  void received(int bytes) throws Http2Exception {
    connectionReceived += bytes;
    if (connectionReceived > CONNECTION_BYTES) {
      throw Http2Exception.connectionError(
          Http2Error.FLOW_CONTROL_ERROR,
          "the server exceeded the connection's flow-control window");
    }
    if (connectionReceived >= CONNECTION_BYTES / 2) {
      FrameWriter.windowUpdate(outbox.open(), 0, connectionReceived);
      connectionReceived = 0;
    }
  }

  /** Counts received data against a stream's window. */
  void received(UnaryCall call, int bytes, boolean endOfStream) throws Http2Exception {
    call.receivedBytes += bytes;
    if (call.receivedBytes > STREAM_BYTES) {
      throw Http2Exception.streamError(
          call.streamId,
          Http2Error.FLOW_CONTROL_ERROR,
          "the server exceeded a stream's flow-control window");
    }
    if (call.receivedBytes >= STREAM_BYTES / 2 && !endOfStream) {
      FrameWriter.windowUpdate(outbox.open(), call.streamId, call.receivedBytes);
      call.receivedBytes = 0;
    }
  }
}
