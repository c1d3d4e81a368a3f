package org.etcdbench.core.driver.coordination;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Watches a prefix for delete events only. */
final class DeletionStream implements StreamObserver<WatchResponse> {
  private final Consumer<String> deleted;
  private final Consumer<Throwable> failed;
  private final CompletableFuture<Void> created = new CompletableFuture<>();

  DeletionStream(Consumer<String> deleted, Consumer<Throwable> failed) {
    this.deleted = deleted;
    this.failed = failed;
  }

  CompletableFuture<AutoCloseable> open(Channel channel, String prefix) {
    StreamObserver<WatchRequest> requests = WatchGrpc.newStub(channel).watch(this);
    ByteString from = ByteString.copyFromUtf8(prefix);
    requests.onNext(
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(from)
                    .setRangeEnd(Prefixes.behind(from))
                    .addFilters(WatchCreateRequest.FilterType.NOPUT))
            .build());
    return created.thenApply(begun -> requests::onCompleted);
  }

  @Override
  public void onNext(WatchResponse response) {
    if (response.getCanceled()) {
      onError(
          Status.UNAVAILABLE
              .withDescription("the member closed the watch: " + response.getCancelReason())
              .asRuntimeException());
      return;
    }
    created.complete(null);
    for (Event event : response.getEventsList()) {
      deleted.accept(event.getKv().getKey().toStringUtf8());
    }
  }

  @Override
  public void onError(Throwable failure) {
    if (!created.completeExceptionally(failure)) {
      failed.accept(failure);
    }
  }

  @Override
  public void onCompleted() {
    onError(Status.UNAVAILABLE.withDescription("the member closed the watch").asRuntimeException());
  }
}
