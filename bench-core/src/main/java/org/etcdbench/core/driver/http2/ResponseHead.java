package org.etcdbench.core.driver.http2;

import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A response header block, interpreted once so that identical blocks can share the result.
 *
 * @param informational whether it is an interim (1xx) response, to be ignored
 * @param asStart the error if used as initial headers; null if valid
 * @param asTrailers the call's status if used as trailers
 * @param asWhole the call's status if used as a trailers-only response
 */
record ResponseHead(
    boolean informational, @Nullable Status asStart, Status asTrailers, Status asWhole) {
  private static final String GRPC = "application/grpc";

  static ResponseHead of(Http2Headers headers) {
    int httpStatus = number(headers.status());
    Status start = start(httpStatus, text(headers.get("content-type")));
    Status grpc = grpcStatus(headers);
    Status trailers =
        grpc != null ? grpc : Status.UNKNOWN.withDescription("missing GRPC status in response");
    return new ResponseHead(
        httpStatus >= 100 && httpStatus < 200, start, trailers, whole(start, grpc, httpStatus));
  }

  private static Status whole(@Nullable Status start, @Nullable Status grpc, int httpStatus) {
    if (start != null) {
      return start;
    }
    return grpc != null
        ? grpc
        : Statuses.ofHttp(httpStatus)
            .augmentDescription("missing GRPC status, inferred error from HTTP status code");
  }

  private static @Nullable Status start(int httpStatus, @Nullable String contentType) {
    if (httpStatus < 0) {
      return Status.INTERNAL.withDescription("Missing HTTP status code");
    }
    if (!isGrpc(contentType)) {
      return Statuses.ofHttp(httpStatus).augmentDescription("invalid content-type: " + contentType);
    }
    // Even if the HTTP status is not 200, the trailers determine the outcome.
    return null;
  }

  /** Matches {@code application/grpc}, with an optional subtype or parameters. */
  private static boolean isGrpc(@Nullable String contentType) {
    if (contentType == null || !contentType.toLowerCase(Locale.ROOT).startsWith(GRPC)) {
      return false;
    }
    return contentType.length() == GRPC.length()
        || "+;".indexOf(contentType.charAt(GRPC.length())) >= 0;
  }

  private static @Nullable Status grpcStatus(Http2Headers headers) {
    CharSequence code = headers.get("grpc-status");
    if (code == null) {
      return null;
    }
    int number = number(code);
    Status status =
        number < 0
            ? Status.UNKNOWN.withDescription("malformed grpc-status: " + code)
            : Status.fromCodeValue(number);
    String message = text(headers.get("grpc-message"));
    return message == null || message.isEmpty()
        ? status
        : status.withDescription(Statuses.percentDecoded(message));
  }

  private static @Nullable String text(@Nullable CharSequence value) {
    return value == null ? null : value.toString();
  }

  /** Parses up to four digits; returns -1 for other input. */
  private static int number(@Nullable CharSequence digits) {
    String text = text(digits);
    return text != null && text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : -1;
  }
}
