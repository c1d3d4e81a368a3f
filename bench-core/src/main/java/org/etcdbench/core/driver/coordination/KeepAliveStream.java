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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Renews all leases of a connection over one stream, as etcd's clients do. A failed stream is
 * reopened on the next renewal.
 */
final class KeepAliveStream {
  private final Channel channel;
  private final Duration timeout;
  private final Map<Long, CompletableFuture<Void>> inFlight = new ConcurrentHashMap<>();
  private @Nullable StreamObserver<LeaseKeepAliveRequest> requests;

  KeepAliveStream(Channel channel, Duration timeout) {
    this.channel = channel;
    this.timeout = timeout;
  }

  /** Renews a lease, or joins a renewal that is already in flight. */
  CompletableFuture<Void> renew(long lease) {
    CompletableFuture<Void> renewal = new CompletableFuture<>();
    CompletableFuture<Void> earlier = inFlight.putIfAbsent(lease, renewal);
    if (earlier != null) {
      return earlier;
    }
    send(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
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

  private synchronized void send(LeaseKeepAliveRequest request) {
    StreamObserver<LeaseKeepAliveRequest> stream = requests;
    if (stream == null) {
      stream = LeaseGrpc.newStub(channel).leaseKeepAlive(new ResponseObserver());
      requests = stream;
    }
    stream.onNext(request);
  }

  private synchronized void forget() {
    requests = null;
  }

  private final class ResponseObserver implements StreamObserver<LeaseKeepAliveResponse> {
    @Override
    public void onNext(LeaseKeepAliveResponse response) {
      // Remove before completing, because a callback may renew the lease again.
      CompletableFuture<Void> renewal = inFlight.remove(response.getID());
      if (renewal == null) {
        return;
      }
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
      forget();
      List.copyOf(inFlight.values()).forEach(renewal -> renewal.completeExceptionally(failure));
    }

    @Override
    public void onCompleted() {
      onError(
          Status.UNAVAILABLE.withDescription("the member closed the stream").asRuntimeException());
    }
  }
}
