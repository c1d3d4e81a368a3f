package org.etcdbench.api;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.ThreadNames;
import org.jspecify.annotations.Nullable;

/**
 * Gives each call of blocking code its own thread. A client's next call stays on that thread,
 * because a handoff would add its delay to the response time.
 *
 * <p>An open load records its calls on one other thread. After a stall, hundreds of new threads
 * would otherwise allocate histograms at once, and delay the calls that have yet to return.
 */
final class BlockingDriver<S> extends OwnDriver<S> {
  /** In a closed load, each thread has its own histograms, of about 0.3 MB. */
  static final int MAX_THREADS = 2000;

  private static final Duration TIMEOUT_CHECK = Duration.ofMillis(20);

  private final BlockingOperation.WithState<S> operation;
  private final Time time;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(daemons(ThreadNames.BLOCKING_CLIENT));
  private final boolean openLoad;

  private final ExecutorService recorder = oneThread();

  private final Set<Worker> workers = ConcurrentHashMap.newKeySet();

  @SuppressWarnings("ThreadLocalUsage") // this driver owns the threads, and removes each value
  private final ThreadLocal<Worker> current = new ThreadLocal<>();

  BlockingDriver(
      SetUp<S> setUp,
      BlockingOperation.WithState<S> operation,
      Scenario test,
      CodeFailures failures,
      Time time) {
    super(setUp, test, failures);
    this.operation = operation;
    this.time = time;
    this.openLoad = test.load() instanceof OpenLoad;
  }

  @Override
  void open() {
    threads.execute(this::enforceTimeouts);
  }

  @Override
  Executor loop() {
    return Runnable::run;
  }

  @Override
  void start(Completion completion) {
    Worker worker = current.get();
    if (worker != null && worker.next == null) {
      worker.next = completion;
      return;
    }
    Completion recorded = openLoad ? new Recorded(completion, time.nanoTime()) : completion;
    try {
      threads.execute(() -> new Worker().run(recorded));
    } catch (RejectedExecutionException e) {
      completion.failed(Outcome.FAILED, "the run has ended");
    }
  }

  private void callCode(long index) throws Exception {
    if (!WaitCheck.samples(index)) {
      operation.call(state(), index);
      return;
    }
    ThreadUse before = ThreadUse.now();
    long beganNs = time.nanoTime();
    operation.call(state(), index);
    long tookNs = time.nanoTime() - beganNs;
    long cpuNs = ThreadUse.currentCpuNs() - before.cpuNs();
    waits().addBlocking(ThreadUse.currentWaits() > before.waits(), tookNs - cpuNs);
  }

  private void enforceTimeouts() {
    try {
      while (true) {
        time.sleep(TIMEOUT_CHECK);
        workers.forEach(Worker::enforceTimeout);
      }
    } catch (InterruptedException e) {
      // the driver was closed
    }
  }

  /** Takes the time on the calling thread, and hands the outcome to the recorder. */
  private final class Recorded implements Completion {
    private final Completion target;
    private final long sentNs;

    Recorded(Completion target, long sentNs) {
      this.target = target;
      this.sentNs = sentNs;
    }

    @Override
    public void succeeded() {
      long tookNs = time.nanoTime() - sentNs;
      recorder.execute(() -> target.succeeded(tookNs));
    }

    @Override
    public void failed(Outcome outcome, String message) {
      recorder.execute(() -> target.failed(outcome, message));
    }
  }

  /** One thread's sequence of calls. Its lock is contended only by the timeout check. */
  private final class Worker {
    private final Thread thread = Thread.currentThread();

    /** The call that this thread requested while it reported the previous one. */
    private @Nullable Completion next;

    private @Nullable Completion running;
    private long deadlineNs;

    void run(Completion first) {
      current.set(this);
      workers.add(this);
      try {
        for (Completion call = first; call != null && !threads.isShutdown(); call = next) {
          next = null;
          call(call);
        }
      } finally {
        workers.remove(this);
        current.remove();
      }
    }

    private void call(Completion completion) {
      begin(completion);
      Throwable failure = null;
      try {
        callCode(nextIndex());
      } catch (Throwable e) {
        // includes the AssertionError of a test's own check
        failure = e;
      }
      boolean inTime = end();
      // after a timeout or the end of the run, an exception is the effect of our interrupt
      if (failure != null
          && !threads.isShutdown()
          && (inTime || ExceptionCheck.isAssertion(failure))) {
        threw(failure);
      }
      if (inTime) {
        report(completion, failure);
      }
    }

    private synchronized void begin(Completion completion) {
      running = completion;
      deadlineNs = time.nanoTime() + timeout().toNanos();
    }

    /** Returns false if the call has been reported as a timeout. */
    private synchronized boolean end() {
      boolean inTime = running != null;
      running = null;
      // an interrupt must not reach the next call
      var unused = Thread.interrupted();
      return inTime;
    }

    void enforceTimeout() {
      Completion late;
      synchronized (this) {
        late = running;
        if (late == null || time.nanoTime() - deadlineNs < 0) {
          return;
        }
        running = null;
        thread.interrupt();
      }
      reportTimeout(late);
    }
  }

  @Override
  Optional<Finding> blocked() {
    return Optional.empty();
  }

  @Override
  String howToWait() {
    return "call get() on the request's future, or return it from measure";
  }

  @Override
  public void close() {
    threads.shutdownNow();
    recorder.shutdownNow();
  }
}
