package org.etcdbench.core.driver;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.util.Objects;
import org.etcdbench.core.driver.coordination.Prefixes;
import org.jspecify.annotations.Nullable;

/**
 * A watch stream that makes a member do the work of sending events, and keeps only their revision.
 */
final class DiscardingWatch implements StorageClient.Watch, StreamObserver<WatchResponse> {
  private final Channel channel;
  private final ByteString prefix;
  private @Nullable StreamObserver<WatchRequest> requests;
  private volatile boolean broken = true;

  /** The revision at which a new stream starts; 0 for the current one. */
  private volatile long nextRevision;

  DiscardingWatch(Channel channel, ByteString prefix) {
    this.channel = channel;
    this.prefix = prefix;
  }

  @Override
  public synchronized void repair() {
    if (!broken) {
      return;
    }
    broken = false;
    if (requests != null) {
      requests.onCompleted();
    }
    requests = WatchGrpc.newStub(channel).watch(this);
    requests.onNext(
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(prefix)
                    .setRangeEnd(Prefixes.behind(prefix))
                    .setStartRevision(nextRevision)
                    .setPrevKv(true)
                    .setProgressNotify(true))
            .build());
  }

  @Override
  public synchronized void requestProgress() {
    repair();
    Objects.requireNonNull(requests)
        .onNext(
            WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
  }

  @Override
  public void onNext(WatchResponse response) {
    if (response.getCanceled()) {
      nextRevision = 0;
      broken = true;
    } else if (response.getEventsCount() > 0) {
      nextRevision = response.getEvents(response.getEventsCount() - 1).getKv().getModRevision() + 1;
    }
  }

  @Override
  public void onError(Throwable failure) {
    broken = true;
  }

  @Override
  public void onCompleted() {
    broken = true;
  }
}
