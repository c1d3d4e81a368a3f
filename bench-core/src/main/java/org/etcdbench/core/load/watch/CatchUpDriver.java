package org.etcdbench.core.load.watch;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.ForwardingConnection;
import org.etcdbench.core.driver.WatchConnection;
import org.etcdbench.core.driver.WatchListener;
import org.etcdbench.core.driver.WatchedKeys;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Request;
import org.jspecify.annotations.Nullable;

/**
 * Executes each request as a reconnecting watcher: it connects, watches from a past revision, and
 * completes when it has received all later writes.
 */
public final class CatchUpDriver implements Driver {
  private final Driver driver;
  private final Duration timeout;
  private final LongAdder outOfOrder = new LongAdder();

  /** Wraps a driver and takes ownership of it. The timeout applies to a whole catch-up. */
  public CatchUpDriver(Driver driver, Duration timeout) {
    this.driver = driver;
    this.timeout = timeout;
  }

  @Override
  public Connection connect(Endpoint endpoint) {
    return new ForwardingConnection(driver.connect(endpoint)) {
      @Override
      public void submit(Request request, Completion completion) {
        catchUp(this, request, completion);
      }
    };
  }

  // Every outcome is reported to the completion.
  @SuppressWarnings("FutureReturnValueIgnored")
  private void catchUp(Connection connection, Request request, Completion completion) {
    Request.Page writes = Objects.requireNonNull(request.page(), "a catch-up without writes");
    CatchUp catchUp = new CatchUp(writes.limit());
    WatchConnection watch =
        driver.watch(
            connection.endpoint(),
            new WatchedKeys(request.key(), writes.end(), request.revision() + 1),
            1,
            catchUp);
    watch
        .ready()
        .whenComplete(
            (ready, failure) -> {
              if (failure != null) {
                catchUp.done.completeExceptionally(failure);
              }
            });
    // jetcd cannot close a client from within its own listener
    catchUp
        .done
        .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
        .whenCompleteAsync(
            (all, failure) -> {
              connection.loop().execute(() -> report(completion, failure));
              watch.close();
            });
  }

  private static void report(Completion completion, @Nullable Throwable failure) {
    if (failure == null) {
      completion.succeeded();
    } else if (failure instanceof TimeoutException) {
      completion.failed(Outcome.TIMEOUT, "the watcher did not catch up within the deadline");
    } else {
      completion.failed(Outcome.FAILED, String.valueOf(failure.getMessage()));
    }
  }

  private final class CatchUp implements WatchListener {
    private final CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
    private int left;
    private long last;

    CatchUp(int writes) {
      this.left = writes;
    }

    @Override
    public void received(int watcher, long revision, byte[] mark) {
      if (revision <= last) {
        outOfOrder.increment();
      }
      last = revision;
      if (--left == 0) {
        done.complete(null);
      }
    }

    @Override
    public void ended(int watchers, String why) {
      done.completeExceptionally(new IOException(why));
    }
  }

  @Override
  public Optional<String> brokenPromises() {
    return outOfOrder.sum() == 0
        ? Optional.empty()
        : Optional.of(
            "watchers that were catching up received "
                + outOfOrder.sum()
                + " duplicate or out-of-order events");
  }

  @Override
  public void close() {
    driver.close();
  }
}
