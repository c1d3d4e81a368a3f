package org.etcdbench.api;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.run.load.CustomDriver;
import org.etcdbench.core.run.load.ReceivedRequests;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.workload.Request;
import org.jspecify.annotations.Nullable;

/** A driver that calls custom code instead of sending requests. */
abstract class OwnDriver<S> implements CustomDriver {
  private final SetUp<S> setUp;
  private final Scenario test;
  private final CodeFailures failures;
  private final ExceptionCheck exceptions;
  private final WaitCheck waits;
  private final AtomicLong calls = new AtomicLong();
  private volatile SetUpState state = new SetUpState(null);

  OwnDriver(SetUp<S> setUp, Scenario test, CodeFailures failures) {
    this.setUp = setUp;
    this.test = test;
    this.failures = failures;
    this.exceptions = new ExceptionCheck(test, failures);
    this.waits = new WaitCheck(test.name());
  }

  /** Starts the driver's own threads, once the set-up has succeeded. */
  abstract void open();

  /** See {@link Connection#loop}. */
  abstract Executor loop();

  /** Starts one call without blocking, and completes it within the timeout. */
  abstract void start(Completion completion);

  /** Returns the finding if the code blocks, although its form must not. */
  abstract Optional<Finding> blocked();

  /** Says how code of this form waits for its requests. */
  abstract String howToWait();

  final WaitCheck waits() {
    return waits;
  }

  @Override
  public final Optional<Finding> missingWait(Supplier<Optional<ReceivedRequests>> received) {
    // asynchronous code that blocks also returns a completed stage
    Optional<Finding> missing =
        blocked().isPresent() ? Optional.empty() : waits.finding(howToWait(), received);
    missing.ifPresent(finding -> failures.warn(test, finding));
    return missing;
  }

  @Override
  public final List<Finding> findings() {
    Optional<Finding> blocked = blocked();
    blocked.ifPresent(finding -> failures.warn(test, finding));
    failures.takeOfWarmup(test).forEach(exceptions::addEarlier);
    return Stream.concat(exceptions.findings().stream(), blocked.stream()).toList();
  }

  @Override
  public final void passOnFailures() {
    failures.keepOfWarmup(test, exceptions.findings());
  }

  /** Records what the code threw. Call it before the call is reported, which may end the run. */
  final void threw(Throwable failure) {
    exceptions.add(failure);
  }

  @Override
  public final SetUpState setUp(Cluster cluster) throws Exception {
    try {
      return new SetUpState(setUp.open(new TestContext(cluster, test.parameters())));
    } catch (Throwable e) {
      failures.setUpFailed(e);
      throw e;
    }
  }

  @Override
  public final void use(SetUpState prepared) {
    state = prepared;
    open();
  }

  // the state comes from this test's set-up, and is null only if that returned null
  @SuppressWarnings({"unchecked", "NullAway"})
  final S state() {
    return (S) state.value();
  }

  final long nextIndex() {
    return calls.getAndIncrement();
  }

  final Duration timeout() {
    return test.timeout();
  }

  /** Reports a success if there is no failure. */
  static void report(Completion completion, @Nullable Throwable failure) {
    if (failure == null) {
      completion.succeeded();
    } else {
      completion.failed(
          failure instanceof TimeoutException ? Outcome.TIMEOUT : Outcome.FAILED,
          Throwables.getRootCause(failure).toString());
    }
  }

  final void reportTimeout(Completion completion) {
    completion.failed(
        Outcome.TIMEOUT, "the call did not return within " + Durations.format(timeout()));
  }

  /** Returns an executor that discards what arrives after its run has ended. */
  static ThreadPoolExecutor oneThread() {
    return new ThreadPoolExecutor(
        1,
        1,
        0,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        daemons("own-operation"),
        new ThreadPoolExecutor.DiscardPolicy());
  }

  static ThreadFactory daemons(String name) {
    return new ThreadFactoryBuilder().setNameFormat(name).setDaemon(true).build();
  }

  @Override
  public final Connection connect(Endpoint endpoint) {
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
        return OwnDriver.this.loop();
      }

      @Override
      public void submit(Request request, Completion completion) {
        start(completion);
      }

      @Override
      public void close() {}
    };
  }
}
