package org.etcdbench.core.driver.coordination;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Unary gRPC calls as futures. Internal to the drivers. */
public final class UnaryCalls {
  private UnaryCalls() {}

  /** Sends a request, and converts its response. */
  public static <Q, R, T> CompletableFuture<T> send(
      Channel channel,
      MethodDescriptor<Q, R> method,
      Q request,
      Deadline deadline,
      Function<R, T> read) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    ClientCalls.asyncUnaryCall(
        channel.newCall(method, CallOptions.DEFAULT.withDeadline(deadline)),
        request,
        new ResponseObserver<>(answer, read));
    return answer;
  }

  /** Waits for the status as well as for the message. */
  private static final class ResponseObserver<R, T> implements StreamObserver<R> {
    private final CompletableFuture<T> answer;
    private final Function<R, T> read;
    private @Nullable R received;

    ResponseObserver(CompletableFuture<T> answer, Function<R, T> read) {
      this.answer = answer;
      this.read = read;
    }

    @Override
    public void onNext(R message) {
      received = message;
    }

    @Override
    public void onError(Throwable failure) {
      answer.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      R message = received;
      if (message == null) {
        answer.completeExceptionally(
            Status.INTERNAL
                .withDescription("the response contains no message")
                .asRuntimeException());
      } else {
        answer.complete(read.apply(message));
      }
    }
  }
}
