package org.etcdbench.api;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.run.internal.load.CustomDriver;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.workload.Request;

/** A driver that calls custom code instead of sending requests. */
abstract class OwnDriver<S> implements CustomDriver {
  private final SetUp<S> setUp;
  private final Scenario test;
  private final AtomicLong calls = new AtomicLong();
  private volatile SetUpState state = new SetUpState(null);

  OwnDriver(SetUp<S> setUp, Scenario test) {
    this.setUp = setUp;
    this.test = test;
  }

  /** See {@link Connection#loop}. */
  abstract Executor loop();

  /** Starts one call without blocking, and completes it within the timeout. */
  abstract void start(Completion completion);

  @Override
  public final SetUpState setUp(Cluster cluster) throws Exception {
    return new SetUpState(setUp.open(new TestContext(cluster, test.parameters())));
  }

  @Override
  public final void use(SetUpState prepared) {
    state = prepared;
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

  static void fail(Completion completion, Throwable failure) {
    completion.failed(
        failure instanceof TimeoutException ? Outcome.TIMEOUT : Outcome.FAILED,
        Throwables.getRootCause(failure).toString());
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
