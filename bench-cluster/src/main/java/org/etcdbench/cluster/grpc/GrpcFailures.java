package org.etcdbench.cluster.grpc;

import com.google.common.base.Throwables;
import io.etcd.jetcd.common.exception.EtcdException;
import io.grpc.Status;
import java.util.Locale;
import java.util.Optional;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.util.HeapReserve;
import org.jspecify.annotations.Nullable;

/** Maps gRPC failures to outcomes and messages. */
public final class GrpcFailures {
  private GrpcFailures() {}

  /**
   * Returns the status of a failed call. For elections, watches and renewals, jetcd replaces it
   * with an exception of its own, whose codes have the same names.
   */
  public static Status status(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof EtcdException replaced) {
        return Status.fromCode(Status.Code.valueOf(replaced.getErrorCode().name()))
            .withDescription(replaced.getMessage())
            .withCause(replaced.getCause());
      }
    }
    return Status.fromThrowable(failure);
  }

  /** Classifies a failed call. */
  public static Outcome outcome(Throwable failure) {
    return outcome(status(failure));
  }

  /** Classifies a status other than OK. If the generator ran out of memory, stops its loads. */
  public static Outcome outcome(Status status) {
    // Netty passes this error on as a broken connection. The heap's limit applies to its buffers
    // too.
    if (status.getCause() != null
        && Throwables.getRootCause(status.getCause()) instanceof OutOfMemoryError) {
      HeapReserve.giveUp();
    }
    // etcd has no distinct status code for this error.
    if (String.valueOf(status.getDescription()).contains("too many requests")) {
      return Outcome.REJECTED;
    }
    // gRPC reports this for a call that started just as its connection broke.
    if (status.getCode() == Status.Code.UNKNOWN
        && "channel closed".equals(status.getDescription())) {
      return Outcome.UNAVAILABLE;
    }
    return switch (status.getCode()) {
      case DEADLINE_EXCEEDED -> Outcome.TIMEOUT;
      case UNAVAILABLE, ABORTED -> Outcome.UNAVAILABLE;
      case INVALID_ARGUMENT,
          FAILED_PRECONDITION,
          OUT_OF_RANGE,
          PERMISSION_DENIED,
          RESOURCE_EXHAUSTED,
          UNAUTHENTICATED,
          UNIMPLEMENTED ->
          Outcome.REJECTED;
      case OK, CANCELLED, UNKNOWN, NOT_FOUND, ALREADY_EXISTS, INTERNAL, DATA_LOSS -> Outcome.FAILED;
    };
  }

  /** Returns the status code and description, or the root cause if the description is vague. */
  public static String message(Throwable failure) {
    return message(status(failure));
  }

  public static String message(Status status) {
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      return "no response within the deadline";
    }
    String code = status.getCode().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return code + Optional.ofNullable(reason(status)).map(reason -> ": " + reason).orElse("");
  }

  private static @Nullable String reason(Status status) {
    Throwable innermost = status.getCause();
    while (innermost != null && innermost.getCause() != null) {
      innermost = innermost.getCause();
    }
    boolean vague =
        status.getDescription() == null || "io exception".equals(status.getDescription());
    return vague && innermost != null ? innermost.getMessage() : status.getDescription();
  }
}
