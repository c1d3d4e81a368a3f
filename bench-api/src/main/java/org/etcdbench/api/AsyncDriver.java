package org.etcdbench.api;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Starts all calls of asynchronous code on one thread, and checks that they do not block it. */
final class AsyncDriver<S> extends OwnDriver<S> {
  /** A first call may connect and load classes, which can take longer than a short timeout. */
  private static final Duration MIN_STUCK = Duration.ofSeconds(2);

  private static final Duration STUCK_CHECK = Duration.ofMillis(200);

  private final OwnOperation.WithState<S> operation;
  private final Time time;
  private final BlockingCheck check;
  private final Thread watchdog;

  /** The call that has not returned its stage yet. */
  private final AtomicReference<@Nullable Starting> starting = new AtomicReference<>();

  private final ThreadPoolExecutor thread = oneThread();

  private record Starting(Completion completion, long sinceNs) {}

  AsyncDriver(
      SetUp<S> setUp,
      OwnOperation.WithState<S> operation,
      Scenario test,
      CodeFailures failures,
      Time time) {
    super(setUp, test, failures);
    this.operation = operation;
    this.time = time;
    this.check = new BlockingCheck(test.name(), time);
    this.watchdog = daemons("own-operation-watchdog").newThread(this::watch);
  }

  @Override
  void open() {
    watchdog.start();
  }

  @Override
  Executor loop() {
    return thread;
  }

  @Override
  void start(Completion completion) {
    if (check.isStuck()) {
      completion.failed(Outcome.FAILED, "an earlier call blocked the thread that starts all calls");
      return;
    }
    Starting call = new Starting(completion, time.nanoTime());
    starting.set(call);
    long index = nextIndex();
    boolean sampled = WaitCheck.samples(index);
    long cpuBeforeNs = sampled ? ThreadUse.currentCpuNs() : 0;
    CompletableFuture<?> stage =
        CompletableFuture.completedFuture(index)
            .thenCompose(same -> check.around(() -> operation.call(state(), index)));
    if (starting.compareAndSet(call, null)) {
      boolean doneAtOnce = stage.isDone();
      long offCpuNs =
          sampled ? time.nanoTime() - call.sinceNs() - (ThreadUse.currentCpuNs() - cpuBeforeNs) : 0;
      var unused =
          stage
              .orTimeout(timeout().toNanos(), TimeUnit.NANOSECONDS)
              .whenCompleteAsync(
                  (value, failure) -> {
                    if (failure == null && sampled) {
                      waits().addAsync(doneAtOnce, offCpuNs, value);
                    }
                    end(completion, failure);
                  },
                  thread);
    }
  }

  /** The code's own failures arrive wrapped, and the one that {@code orTimeout} sets does not. */
  private void end(Completion completion, @Nullable Throwable failure) {
    if (failure != null && !(failure instanceof TimeoutException)) {
      threw(failure);
    }
    report(completion, failure);
  }

  /**
   * Gives up on a call that does not return. The measurement is lost by then, so a second thread
   * only ends the remaining calls, without running the code again.
   */
  private void watch() {
    long limitNs = Comparators.max(timeout(), MIN_STUCK).toNanos();
    try {
      Starting call;
      do {
        time.sleep(STUCK_CHECK);
        call = starting.get();
      } while (call == null
          || time.nanoTime() - call.sinceNs() < limitNs
          || !starting.compareAndSet(call, null));
      check.stuck();
      thread.setMaximumPoolSize(2);
      thread.setCorePoolSize(2);
      reportTimeout(call.completion());
    } catch (InterruptedException e) {
      // the driver was closed
    }
  }

  @Override
  Optional<Finding> blocked() {
    return check.finding();
  }

  @Override
  String howToWait() {
    return "return the request's future, and chain further requests with thenCompose";
  }

  @Override
  public void close() {
    watchdog.interrupt();
    thread.shutdownNow();
  }
}
