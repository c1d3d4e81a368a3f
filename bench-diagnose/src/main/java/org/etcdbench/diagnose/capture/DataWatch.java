package org.etcdbench.diagnose.capture;

import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.etcdbench.diagnose.capture.KeyChange.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Watches writes through one member until closed. Does not request previous values, which would
 * cost the member extra reads. Thread-safe.
 */
final class DataWatch implements AutoCloseable {
  private static final String ENDED = "the member closed the watch";

  /** The protobuf field number of {@code fragment}, which jetcd does not define. */
  private static final int FRAGMENT = 8;

  /** Enables fragmentation, because a lagging watch receives up to 1,000 revisions at once. */
  private static final UnknownFieldSet FRAGMENTED =
      UnknownFieldSet.newBuilder()
          .addField(FRAGMENT, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  /** Large enough for any value that a member accepts. */
  private static final int MAX_BYTES = 256 << 20;

  private final BiConsumer<byte[], KeyChange> listener;
  private final Function<Throwable, String> reasons;
  private final CompletableFuture<Optional<String>> established = new CompletableFuture<>();
  private final ClientCallStreamObserver<WatchRequest> requests;
  private int pendingWatches;
  private long bytes;
  private long answers;
  private long revisions;
  private long lastRevision;
  private boolean closed;
  private @Nullable String ended;

  /**
   * Starts watching the key ranges.
   *
   * @param listener receives each key and its change; must not block
   * @param reasons converts a failure to a message
   */
  DataWatch(
      ManagedChannel channel,
      List<KeySpan> spans,
      BiConsumer<byte[], KeyChange> listener,
      Function<Throwable, String> reasons) {
    this.listener = listener;
    this.reasons = reasons;
    this.pendingWatches = spans.size();
    this.requests =
        (ClientCallStreamObserver<WatchRequest>)
            WatchGrpc.newStub(channel).withMaxInboundMessageSize(MAX_BYTES).watch(new Answers());
    for (KeySpan span : spans) {
      requests.onNext(
          WatchRequest.newBuilder()
              .setCreateRequest(
                  WatchCreateRequest.newBuilder()
                      .setKey(span.from())
                      .setRangeEnd(span.to())
                      .setUnknownFields(FRAGMENTED))
              .build());
    }
  }

  private final class Answers implements StreamObserver<WatchResponse> {
    @Override
    public void onNext(WatchResponse answer) {
      take(answer);
    }

    @Override
    public void onError(Throwable failure) {
      end(reasons.apply(failure));
    }

    @Override
    public void onCompleted() {
      end(ENDED);
    }
  }

  private synchronized void take(WatchResponse answer) {
    if (closed) {
      return;
    }
    answers++;
    bytes += answer.getSerializedSize();
    if (answer.getCanceled()) {
      end(answer.getCancelReason().isEmpty() ? ENDED : answer.getCancelReason());
    } else if (answer.getCreated()) {
      pendingWatches--;
      if (pendingWatches == 0) {
        established.complete(Optional.empty());
      }
    }
    answer.getEventsList().forEach(this::take);
  }

  private void take(Event event) {
    KeyValue pair = event.getKv();
    if (pair.getModRevision() != lastRevision) {
      lastRevision = pair.getModRevision();
      revisions++;
    }
    listener.accept(
        pair.getKey().toByteArray(),
        new KeyChange(kind(event.getType(), pair), pair.getValue().size(), pair.getLease() != 0));
  }

  private static Kind kind(Event.EventType type, KeyValue pair) {
    if (type == Event.EventType.DELETE) {
      return Kind.DELETED;
    }
    return pair.getCreateRevision() == pair.getModRevision() ? Kind.CREATED : Kind.UPDATED;
  }

  private synchronized void end(String reason) {
    if (ended == null) {
      ended = reason;
    }
    established.complete(Optional.of(reason));
  }

  /** Completes empty once the watch is established, or with the reason it failed. */
  CompletableFuture<Optional<String>> established() {
    return established;
  }

  synchronized long bytes() {
    return bytes;
  }

  synchronized long answers() {
    return answers;
  }

  /** Returns the number of revisions seen. Keys written in one transaction share a revision. */
  synchronized long revisions() {
    return revisions;
  }

  /** Returns why the watch ended; empty while it is active. */
  synchronized Optional<String> ended() {
    return Optional.ofNullable(ended);
  }

  /** Cancels the watch. The listener receives no further events. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    // cancel, because etcd keeps a watch open after a half-close
    requests.cancel("the client closed the watch", null);
  }
}
