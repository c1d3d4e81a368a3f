package org.etcdbench.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/** Starts all calls of asynchronous code on one thread, and checks that they do not block it. */
final class AsyncDriver<S> extends OwnDriver<S> {
  private final OwnOperation.WithState<S> operation;
  private final BlockingCheck check;

  /** Completions that arrive after their run has ended are discarded. */
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          daemons("own-operation"),
          new ThreadPoolExecutor.DiscardPolicy());

  AsyncDriver(SetUp<S> setUp, OwnOperation.WithState<S> operation, Scenario test, Time time) {
    super(setUp, test);
    this.operation = operation;
    this.check = new BlockingCheck(test.name(), time);
  }

  @Override
  Executor loop() {
    return thread;
  }

  @Override
  void start(Completion completion) {
    var unused =
        CompletableFuture.completedFuture(nextIndex())
            .thenCompose(index -> check.around(() -> operation.call(state(), index)))
            .orTimeout(timeout().toNanos(), TimeUnit.NANOSECONDS)
            .whenCompleteAsync(
                (value, failure) -> {
                  if (failure == null) {
                    completion.succeeded();
                  } else {
                    fail(completion, failure);
                  }
                },
                thread);
  }

  @Override
  public List<Finding> findings() {
    return check.finding().stream().toList();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
