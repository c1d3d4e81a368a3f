package org.etcdbench.core.load.coordination;

import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workload.Request;
import org.jspecify.annotations.Nullable;

/** A connection that executes lease, lock and election requests. */
// Each future gets its completion handler where it is created.
@SuppressWarnings("FutureReturnValueIgnored")
final class CoordinatedConnection implements Connection {
  private final Connection connection;
  private final Coordinator coordinator;
  private final CoordinationContext context;
  private final Time time;
  private final LeasePool leasePool;
  private final GrantedLeases granted;
  private final Takeover takeover;
  private final CompletionStage<Void> ready;

  CoordinatedConnection(Connection connection, CoordinationContext context) {
    this.connection = connection;
    this.coordinator = connection.coordinator();
    this.context = context;
    this.time = context.time();
    this.leasePool = new LeasePool(coordinator, time, context.ttlSeconds());
    this.granted = new GrantedLeases(context.ttl().toNanos(), time.nanoTime());
    this.takeover = new Takeover(coordinator, context, granted);
    this.ready = connection.ready().thenCompose(established -> leasePool.begin());
  }

  LeasePool leasePool() {
    return leasePool;
  }

  @Override
  public Endpoint endpoint() {
    return connection.endpoint();
  }

  @Override
  public CompletionStage<Void> ready() {
    return ready;
  }

  @Override
  public Executor loop() {
    return connection.loop();
  }

  @Override
  public void submit(Request request, Completion completion) {
    Submission submission = new Submission(completion);
    try {
      start(request).whenComplete(submission::ended);
    } catch (RuntimeException e) {
      submission.ended(OptionalLong.empty(), e);
    }
    submission.submitter = null;
  }

  /** Starts a request. The future holds the measured nanoseconds if only a part is timed. */
  private CompletableFuture<OptionalLong> start(Request request) {
    String name = new String(request.key(), StandardCharsets.UTF_8);
    return switch (request.operation()) {
      case GRANT -> coordinator.grant(context.ttlSeconds()).thenApply(this::track);
      case KEEP_ALIVE -> leasePool.use(this::renew);
      case LOCK -> contend(LockContention.locks(coordinator), name);
      case ELECTION -> contend(LockContention.elections(coordinator), name);
      case TAKEOVER ->
          leasePool
              .use(waiter -> takeover.run(name + "/" + Long.toHexString(waiter), waiter))
              .thenApply(OptionalLong::of);
      default -> throw new IllegalArgumentException(request.operation() + " does not use a lease");
    };
  }

  private CompletableFuture<OptionalLong> contend(LockContention.Protocol protocol, String name) {
    return leasePool
        .use(lease -> context.contention().take(protocol, coordinator, name, lease))
        .thenApply(OptionalLong::of);
  }

  private OptionalLong track(Coordinator.Granted lease) {
    granted.add(lease.id(), time.nanoTime());
    return OptionalLong.empty();
  }

  private CompletableFuture<OptionalLong> renew(long lease) {
    return coordinator
        .keepAlive(lease)
        .thenApply(
            done -> {
              leasePool.renewed(lease);
              return OptionalLong.empty();
            });
  }

  /** Reports a request's outcome, never reporting success from within {@code submit}. */
  private static final class Submission {
    private final Completion completion;

    /** Null after submission. Needs no barrier, because only the submitting thread can match. */
    private @Nullable Thread submitter = Thread.currentThread();

    Submission(Completion completion) {
      this.completion = completion;
    }

    void ended(@Nullable OptionalLong tookNs, @Nullable Throwable failure) {
      if (failure != null || tookNs == null) {
        Throwable why = failure == null ? new IllegalStateException("no response") : failure;
        completion.failed(GrpcFailures.outcome(why), GrpcFailures.message(why));
      } else if (submitter == Thread.currentThread()) {
        CompletableFuture.runAsync(() -> succeeded(tookNs));
      } else {
        succeeded(tookNs);
      }
    }

    private void succeeded(OptionalLong tookNs) {
      if (tookNs.isPresent()) {
        completion.succeeded(tookNs.getAsLong());
      } else {
        completion.succeeded();
      }
    }
  }

  @Override
  public OptionalInt reachedStreamLimit() {
    return connection.reachedStreamLimit();
  }

  /** Closes the connection, first revoking its leases if the cluster outlives the load. */
  @Override
  public void close() {
    LongStream held = leasePool.end().stream().mapToLong(Long::longValue);
    if (context.membersGoOn()) {
      LongStream all = LongStream.concat(held, granted.all());
      context.cleanup().await(Revocation.of(coordinator, all));
    }
    coordinator.close();
    connection.close();
  }
}
