package org.etcdbench.api;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.workload.Request;

/** A driver that calls a custom operation instead of sending a request, from a single thread. */
final class OwnDriver implements Driver {
  private final OwnOperation operation;
  private final Duration timeout;
  private final AtomicLong calls = new AtomicLong();

  /** Completions that arrive after their run has ended are discarded. */
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          new ThreadFactoryBuilder().setNameFormat("own-operation").setDaemon(true).build(),
          new ThreadPoolExecutor.DiscardPolicy());

  OwnDriver(OwnOperation operation, Duration timeout) {
    this.operation = operation;
    this.timeout = timeout;
  }

  @Override
  public Connection connect(Endpoint endpoint) {
    return new Connection() {
      @Override
      public Endpoint endpoint() {
        return endpoint;
      }

      @Override
      public CompletionStage<Void> ready() {
        return CompletableFuture.allOf();
      }

      @Override
      public Executor loop() {
        return thread;
      }

      @Override
      public void submit(Request request, Completion completion) {
        call(completion);
      }

      @Override
      public void close() {}
    };
  }

  private void call(Completion completion) {
    var unused =
        CompletableFuture.completedFuture(calls.getAndIncrement())
            .thenCompose(operation::call)
            .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
            .whenCompleteAsync(
                (value, failure) -> {
                  if (failure == null) {
                    completion.succeeded();
                  } else {
                    completion.failed(
                        failure instanceof TimeoutException ? Outcome.TIMEOUT : Outcome.FAILED,
                        Throwables.getRootCause(failure).toString());
                  }
                },
                thread);
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
