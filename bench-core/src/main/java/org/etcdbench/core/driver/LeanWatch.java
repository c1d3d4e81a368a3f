package org.etcdbench.core.driver;

import io.grpc.Status;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.grpc.AccessFailures;
import org.etcdbench.cluster.grpc.DriverSettings;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.http2.Dialer;
import org.etcdbench.core.driver.http2.Peer;
import org.etcdbench.core.driver.http2.RequestShape;
import org.etcdbench.core.driver.http2.WatchCall;
import org.etcdbench.core.driver.http2.WatchChannel;
import org.etcdbench.core.workload.WriteMark;
import org.jspecify.annotations.Nullable;

/** The lean driver's watch connection, which puts all its watchers on one stream. */
// Scheduled tasks are cancelled when the loop shuts down.
@SuppressWarnings("FutureReturnValueIgnored")
final class LeanWatch implements WatchConnection {
  private final Endpoint endpoint;
  private final DriverSettings settings;
  private final int watchers;
  private final WatchListener listener;
  private final EventLoop loop;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private @Nullable WatchChannel channel;
  private boolean closed;

  LeanWatch(
      Endpoint endpoint,
      DriverSettings settings,
      WatchedKeys keys,
      int watchers,
      WatchListener listener,
      LeanLoop loop,
      Dialer dialer,
      Peer peer) {
    this.endpoint = endpoint;
    this.settings = settings;
    this.watchers = watchers;
    this.listener = listener;
    this.loop = loop.eventLoop();
    this.loop.execute(
        () -> channel = WatchChannel.open(this.loop, loop.buffers(), dialer, peer, new Call(keys)));
    Future<?> deadline =
        this.loop.schedule(this::giveUp, settings.timeout().toNanos(), TimeUnit.NANOSECONDS);
    // a pending task would keep this watch and its response buffer in memory after it is closed
    ready.whenComplete((confirmed, failure) -> deadline.cancel(false));
  }

  private void giveUp() {
    WatchChannel opened = channel;
    if (!ready.isDone() && opened != null) {
      fail(notConfirmed(opened.asked(), settings.timeout()));
      close();
    }
  }

  /** The error message for watches that were not confirmed in time. */
  static String notConfirmed(boolean asked, Duration timeout) {
    String within = "within " + timeout.toMillis() / 1000.0 + " s";
    return asked
        ? "the member did not confirm the watches "
            + within
            + ": a proxy in front of it may be buffering the stream"
        : "no connection " + within;
  }

  private void fail(String reason) {
    ready.completeExceptionally(ConnectFailedException.ofWatch(endpoint, reason));
  }

  private final class Call extends WatchCall {
    Call(WatchedKeys keys) {
      super(
          watchers,
          RequestShape.watch(watchers, keys.from(), keys.end(), keys.revision(), keys.prevKv()),
          WriteMark.BYTES);
    }

    @Override
    protected void created(int count) {
      if (count == watchers) {
        ready.complete(null);
      }
    }

    @Override
    protected void written(int watcher, long revision, byte[] value) {
      listener.received(watcher, revision, value);
    }

    @Override
    protected void failed(Status status) {
      String reason = AccessFailures.reason(endpoint, settings.access(), status);
      if (!ready.isDone()) {
        fail(reason);
      } else if (!closed) {
        listener.ended(watchers, reason);
      }
    }
  }

  @Override
  public CompletionStage<Void> ready() {
    return ready;
  }

  @Override
  public void close() {
    loop.execute(
        () -> {
          closed = true;
          if (channel != null) {
            channel.close();
          }
        });
  }
}
