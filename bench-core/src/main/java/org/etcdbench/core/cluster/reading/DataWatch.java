package org.etcdbench.core.cluster.reading;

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
import org.etcdbench.core.cluster.reading.KeyChange.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Tells what is written, as one member learns of it, until it is closed; without the values of
 * before, which a member would have to read. Safe for use by several threads.
 */
public final class DataWatch implements AutoCloseable {
  private static final String ENDED = "the member closed the watch";

  /** Number of the field {@code fragment}, which our library does not know. */
  private static final int FRAGMENT = 8;

  /** A member that is behind sends a thousand revisions at once, but not in one answer. */
  private static final UnknownFieldSet IN_PARTS =
      UnknownFieldSet.newBuilder()
          .addField(FRAGMENT, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  /** A value, however large members let them be. */
  private static final int MOST_BYTES = 256 << 20;

  private final BiConsumer<byte[], KeyChange> listener;
  private final Function<Throwable, String> reasons;
  private final CompletableFuture<Optional<String>> begun = new CompletableFuture<>();
  private final ClientCallStreamObserver<WatchRequest> requests;
  private int toBegin;
  private long bytes;
  private long answers;
  private long revisions;
  private long lastRevision;
  private boolean closed;
  private @Nullable String ended;

  /**
   * Begins to watch.
   *
   * @param spans which keys
   * @param listener is told of each key and what became of it, by a thread that must not be kept
   *     waiting
   * @param reasons says why a call failed
   */
  DataWatch(
      ManagedChannel channel,
      List<KeySpan> spans,
      BiConsumer<byte[], KeyChange> listener,
      Function<Throwable, String> reasons) {
    this.listener = listener;
    this.reasons = reasons;
    this.toBegin = spans.size();
    this.requests =
        (ClientCallStreamObserver<WatchRequest>)
            WatchGrpc.newStub(channel).withMaxInboundMessageSize(MOST_BYTES).watch(new Answers());
    for (KeySpan span : spans) {
      requests.onNext(
          WatchRequest.newBuilder()
              .setCreateRequest(
                  WatchCreateRequest.newBuilder()
                      .setKey(span.from())
                      .setRangeEnd(span.to())
                      .setUnknownFields(IN_PARTS))
              .build());
    }
  }

  /** What the member answers. */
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
      toBegin--;
      if (toBegin == 0) {
        begun.complete(Optional.empty());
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
    begun.complete(Optional.of(reason));
  }

  /** Ends when the member tells of changes from then on, or with the reason why it does not. */
  CompletableFuture<Optional<String>> begun() {
    return begun;
  }

  /** How much the member has sent, in bytes. */
  public synchronized long bytes() {
    return bytes;
  }

  /** In how many answers it did. */
  public synchronized long answers() {
    return answers;
  }

  /** How many revisions the changes made: several keys that are written at once make one. */
  public synchronized long revisions() {
    return revisions;
  }

  /** Why the member tells no more; empty while it does. */
  public synchronized Optional<String> ended() {
    return Optional.ofNullable(ended);
  }

  /** The listener is told of nothing after this. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    // a member goes on with a watch whose client has merely nothing more to ask
    requests.cancel("the client closed the watch", null);
  }
}
