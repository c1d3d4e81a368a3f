package org.etcdbench.core.driver.coordination;

import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Renews all leases of a connection over one stream, as etcd's clients do. A failed stream is
 * reopened on the next renewal. So is one whose auth token was replaced, because from 3.4.42,
 * 3.5.28 and 3.6.9, etcd checks the stream's token at every renewal.
 */
final class KeepAliveStream {
  private final Channel channel;
  private final Duration timeout;
  private final Map<Long, CompletableFuture<Void>> inFlight = new ConcurrentHashMap<>();
  private final Supplier<@Nullable String> token;
  private @Nullable Stream current;

  KeepAliveStream(Channel channel, Duration timeout, Supplier<@Nullable String> token) {
    this.channel = channel;
    this.timeout = timeout;
    this.token = token;
  }

  /** Renews a lease, or joins a renewal that is already in flight. */
  CompletableFuture<Void> renew(long lease) {
    CompletableFuture<Void> renewal = new CompletableFuture<>();
    CompletableFuture<Void> earlier = inFlight.putIfAbsent(lease, renewal);
    if (earlier != null) {
      return earlier;
    }
    send(lease, renewal);
    return renewal
        .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
        .exceptionallyCompose(
            failure -> {
              inFlight.remove(lease, renewal);
              return CompletableFuture.failedFuture(
                  failure instanceof TimeoutException
                      ? Status.DEADLINE_EXCEEDED.asRuntimeException()
                      : failure);
            });
  }

  private synchronized void send(long lease, CompletableFuture<Void> renewal) {
    String currentToken = token.get();
    Stream stream = current;
    if (stream != null && !Objects.equals(stream.openedWith, currentToken)) {
      // the member answers the renewals that it has received, and then ends the stream
      stream.requests.onCompleted();
      stream = null;
    }
    if (stream == null || stream.responses.failure != null) {
      ResponseObserver responses = new ResponseObserver();
      stream =
          new Stream(currentToken, LeaseGrpc.newStub(channel).leaseKeepAlive(responses), responses);
      current = stream;
    }
    stream.responses.expect(lease, renewal);
    stream.requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
  }

  private record Stream(
      @Nullable String openedWith,
      StreamObserver<LeaseKeepAliveRequest> requests,
      ResponseObserver responses) {}

  /** Completes the renewals of one stream, whose end must not fail those of the next. */
  private final class ResponseObserver implements StreamObserver<LeaseKeepAliveResponse> {
    private final Map<Long, CompletableFuture<Void>> expected = new ConcurrentHashMap<>();
    private volatile @Nullable Throwable failure;

    void expect(long lease, CompletableFuture<Void> renewal) {
      expected.put(lease, renewal);
      Throwable ended = failure;
      if (ended != null) {
        renewal.completeExceptionally(ended);
      }
    }

    @Override
    public void onNext(LeaseKeepAliveResponse response) {
      CompletableFuture<Void> renewal = expected.remove(response.getID());
      if (renewal == null) {
        return;
      }
      // Remove before completing, because a callback may renew the lease again.
      inFlight.remove(response.getID(), renewal);
      // etcd reports an unknown lease with a TTL of 0.
      if (response.getTTL() > 0) {
        renewal.complete(null);
      } else {
        renewal.completeExceptionally(
            Status.NOT_FOUND
                .withDescription("the lease has expired or was revoked")
                .asRuntimeException());
      }
    }

    @Override
    public void onError(Throwable failure) {
      this.failure = failure;
      List.copyOf(expected.values()).forEach(renewal -> renewal.completeExceptionally(failure));
    }

    @Override
    public void onCompleted() {
      onError(
          Status.UNAVAILABLE.withDescription("the member closed the stream").asRuntimeException());
    }
  }
}
