package org.etcdbench.core.driver;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.cluster.grpc.AccessFailures;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.workload.WriteMark;

/**
 * The watchers of one jetcd client. jetcd opens a stream for each, and resumes a lost stream from
 * its last revision.
 */
final class JetcdWatch implements WatchConnection {
  private final Endpoint endpoint;
  private final Client client;
  private final DriverSettings settings;
  private final WatchListener listener;
  private final AtomicInteger missing;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private volatile boolean closed;

  JetcdWatch(
      Endpoint endpoint,
      Client client,
      DriverSettings settings,
      WatchedKeys keys,
      int watchers,
      WatchListener listener) {
    this.endpoint = endpoint;
    this.client = client;
    this.settings = settings;
    this.listener = listener;
    this.missing = new AtomicInteger(watchers);
    Watch watch = client.getWatchClient();
    WatchOption option =
        WatchOption.builder()
            .withRange(ByteSequence.from(keys.end()))
            .withRevision(keys.revision())
            .withPrevKV(keys.prevKv())
            .withCreateNotify(true)
            .build();
    for (int i = 0; i < watchers; i++) {
      watch.watch(ByteSequence.from(keys.from()), option, new Watcher(i));
    }
    CompletableFuture.delayedExecutor(settings.timeout().toNanos(), TimeUnit.NANOSECONDS)
        .execute(notConfirmed(ready, endpoint, settings.timeout()));
  }

  /** Static, so that the pending timeout does not keep a closed client in memory. */
  private static Runnable notConfirmed(
      CompletableFuture<Void> ready, Endpoint endpoint, Duration timeout) {
    return () ->
        ready.completeExceptionally(
            ConnectFailedException.ofWatch(endpoint, LeanWatch.notConfirmed(true, timeout)));
  }

  private final class Watcher implements Watch.Listener {
    private final int number;
    private volatile String why = "jetcd closed the watch";

    Watcher(int number) {
      this.number = number;
    }

    @Override
    public void onNext(WatchResponse response) {
      if (response.isCreatedNotify()) {
        if (missing.decrementAndGet() == 0) {
          ready.complete(null);
        }
        return;
      }
      for (WatchEvent event : response.getEvents()) {
        KeyValue pair = event.getKeyValue();
        if (event.getEventType() == WatchEvent.EventType.PUT
            && pair.getValue().size() >= WriteMark.BYTES) {
          listener.received(
              number,
              pair.getModRevision(),
              pair.getValue().substring(0, WriteMark.BYTES).getBytes());
        }
      }
    }

    @Override
    public void onError(Throwable failure) {
      why = AccessFailures.reason(endpoint, settings.access(), failure);
      if (!ready.isDone()) {
        ready.completeExceptionally(ConnectFailedException.ofWatch(endpoint, why));
      }
    }

    @Override
    public void onCompleted() {
      if (ready.isDone() && !closed) {
        listener.ended(1, why);
      }
    }
  }

  @Override
  public CompletionStage<Void> ready() {
    return ready;
  }

  @Override
  public void close() {
    closed = true;
    client.close();
  }
}
