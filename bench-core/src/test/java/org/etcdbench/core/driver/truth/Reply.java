package org.etcdbench.core.driver.truth;

import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Error;

/** The server's reaction to a request. */
public sealed interface Reply {

  /** A normal response: a put succeeds, and a range finds its key with a short value. */
  record Answer() implements Reply {}

  /** As {@link Answer}, but a range finds nothing. */
  record Missing() implements Reply {}

  /** A gRPC status other than OK, in trailers only, as etcd sends its errors. */
  record Fail(Status.Code code, String message) implements Reply {}

  /** RST_STREAM with this code. */
  record Reset(Http2Error error) implements Reply {}

  /** A TCP reset, which fails all requests in flight on the connection. */
  record Disconnect() implements Reply {}

  /**
   * GOAWAY with this code, after which the connection accepts no new streams.
   *
   * @param processed true to still respond to this request; false to close without responding
   */
  record GoAway(Http2Error error, boolean processed) implements Reply {}

  /** No response at all. */
  record Silence() implements Reply {}

  /** A malformed response. */
  enum Garbage implements Reply {
    /** HTTP/1.1 in the middle of a connection of HTTP/2. */
    NOT_HTTP2,
    /** A proxy's page: HTTP status 502 and no gRPC. */
    HTTP_ERROR,
    /** A message shorter than its length prefix, followed by OK trailers. */
    TRUNCATED_MESSAGE,
    /** A message whose length prefix claims 2 GiB. */
    OVERSIZED_MESSAGE,
    /** A message flagged as compressed, although no compression was negotiated. */
    COMPRESSED_MESSAGE,
    /** A message that is not valid protobuf. */
    BROKEN_PROTOBUF,
    /** Trailers that say OK, with no message before them. */
    NO_MESSAGE,
    /** A stream that ends after the message, without trailers and so without a status. */
    NO_STATUS
  }
}
