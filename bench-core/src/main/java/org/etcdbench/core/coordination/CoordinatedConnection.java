package org.etcdbench.core.coordination;

import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.driver.GrpcFailures;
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
  private final Terms terms;
  private final Time time;
  private final Sessions sessions;
  private final GrantedLeases granted;
  private final Takeover takeover;
  private final CompletionStage<Void> ready;

  CoordinatedConnection(Connection connection, Terms terms) {
    this.connection = connection;
    this.coordinator = connection.coordinator();
    this.terms = terms;
    this.time = terms.time();
    this.sessions = new Sessions(coordinator, time, terms.ttlSeconds());
    this.granted = new GrantedLeases(terms.ttl().toNanos(), time.nanoTime());
    this.takeover = new Takeover(coordinator, terms, granted);
    this.ready = connection.ready().thenCompose(established -> sessions.begin());
  }

  Sessions sessions() {
    return sessions;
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
      case GRANT -> coordinator.grant(terms.ttlSeconds()).thenApply(this::keep);
      case KEEP_ALIVE -> sessions.use(this::renew);
      case LOCK -> turn(Turns.locks(coordinator), name);
      case ELECTION -> turn(Turns.elections(coordinator), name);
      case TAKEOVER ->
          sessions
              .use(heir -> takeover.run(name + "/" + Long.toHexString(heir), heir))
              .thenApply(OptionalLong::of);
      default -> throw new IllegalArgumentException(request.operation() + " does not use a lease");
    };
  }

  private CompletableFuture<OptionalLong> turn(Turns.Contest contest, String name) {
    return sessions
        .use(lease -> terms.turns().take(contest, coordinator, name, lease))
        .thenApply(OptionalLong::of);
  }

  private OptionalLong keep(Coordinator.Granted lease) {
    granted.add(lease.id(), time.nanoTime());
    return OptionalLong.empty();
  }

  private CompletableFuture<OptionalLong> renew(long lease) {
    return coordinator
        .keepAlive(lease)
        .thenApply(
            done -> {
              sessions.renewed(lease);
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
    LongStream held = sessions.end().stream().mapToLong(Long::longValue);
    if (terms.membersGoOn()) {
      LongStream all = LongStream.concat(held, granted.all());
      terms.farewell().await(Revocation.of(coordinator, all));
    }
    coordinator.close();
    connection.close();
  }
}
