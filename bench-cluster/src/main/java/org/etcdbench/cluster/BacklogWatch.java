package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.GrpcChannels;
import org.etcdbench.cluster.grpc.GrpcFailures;

/** Watches all keys of one member from an old revision, and discards the events. */
public final class BacklogWatch implements StreamObserver<WatchResponse> {
  /** As both ends of a range, this selects all keys. */
  private static final ByteString ALL = ByteString.copyFrom(new byte[] {0});

  private static final long READ_TIMEOUT_SECONDS = 30;

  private final CompletableFuture<Long> caughtUp = new CompletableFuture<>();
  private volatile long remainingRevisions;

  private BacklogWatch(long revisions) {
    this.remainingRevisions = revisions;
  }

  /**
   * Watches until the events have reached the current revision, or the time limit has passed.
   *
   * @return how many revisions the watch was behind at the end
   */
  public static long follow(Cluster cluster, Endpoint member, long revisions, Duration limit)
      throws ClusterException, InterruptedException {
    ManagedChannel channel =
        new GrpcChannels(cluster.access().tls(), cluster.tokens()).open(member);
    BacklogWatch watch = new BacklogWatch(revisions);
    try {
      long current =
          KVGrpc.newBlockingStub(channel)
              .withDeadlineAfter(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .range(RangeRequest.newBuilder().setKey(ALL).build())
              .getHeader()
              .getRevision();
      WatchGrpc.newStub(channel)
          .withMaxInboundMessageSize(Integer.MAX_VALUE)
          .watch(watch)
          .onNext(
              WatchRequest.newBuilder()
                  .setCreateRequest(
                      WatchCreateRequest.newBuilder()
                          .setKey(ALL)
                          .setRangeEnd(ALL)
                          .setStartRevision(current - revisions + 1))
                  .build());
      return watch.caughtUp.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return watch.remainingRevisions;
    } catch (ExecutionException | StatusRuntimeException e) {
      throw new ClusterException(
          "the watch on "
              + member.member()
              + " ended: "
              + GrpcFailures.message(Status.fromThrowable(e).asRuntimeException()),
          e);
    } finally {
      channel.shutdownNow();
    }
  }

  @Override
  public void onNext(WatchResponse response) {
    if (response.getCompactRevision() > 0) {
      fail("its revisions were compacted; turn off automatic compaction");
    } else if (response.getCanceled()) {
      fail("the member canceled it: " + response.getCancelReason());
    } else if (response.getEventsCount() > 0) {
      remainingRevisions =
          response.getHeader().getRevision()
              - response.getEvents(response.getEventsCount() - 1).getKv().getModRevision();
      if (remainingRevisions <= 0) {
        caughtUp.complete(0L);
      }
    }
  }

  @Override
  public void onError(Throwable failure) {
    caughtUp.completeExceptionally(failure);
  }

  @Override
  public void onCompleted() {
    fail("the member closed the stream");
  }

  private void fail(String reason) {
    onError(Status.ABORTED.withDescription(reason).asRuntimeException());
  }
}
