package org.etcdbench.core.load.coordination;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.ForwardingConnection;
import org.etcdbench.core.driver.calls.CallSequence;
import org.etcdbench.core.driver.calls.StmCalls;
import org.etcdbench.core.workload.Request;
import org.jspecify.annotations.Nullable;

/** A connection that runs each request as an STM transaction, under a lock if it has leases. */
// Each future gets its completion handler where it is created.
@SuppressWarnings("FutureReturnValueIgnored")
final class StmConnection extends ForwardingConnection {
  private final Connection connection;
  private final StmCalls calls;
  private final StmDriver driver;
  private final @Nullable CoordinatedConnection sessions;
  private final CompletionStage<Void> ready;

  /**
   * Takes ownership of a connection of the lean driver.
   *
   * @param sessions wraps that connection and keeps the leases for the lock; null without a lock
   * @param clients the number of leases to grant before the load
   */
  StmConnection(
      Connection connection,
      @Nullable CoordinatedConnection sessions,
      int clients,
      StmDriver driver) {
    super(connection);
    this.connection = connection;
    this.calls = driver.callsOver((CallSequence.Sender) connection);
    this.sessions = sessions;
    this.driver = driver;
    this.ready =
        sessions == null
            ? connection.ready()
            : sessions.ready().thenCompose(first -> sessions.leasePool().add(clients - 1));
  }

  @Override
  public CompletionStage<Void> ready() {
    return ready;
  }

  @Override
  public void submit(Request request, Completion completion) {
    CompletableFuture<Void> done =
        sessions == null
            ? calls.run(request.key(), request.value())
            : sessions.leasePool().use(lease -> underLock(request, lease));
    done.whenComplete(
        (committed, failure) -> {
          driver.countTransaction();
          if (failure == null) {
            completion.succeeded();
          } else {
            completion.failed(GrpcFailures.outcome(failure), GrpcFailures.message(failure));
          }
        });
  }

  /** After a failure, the pool revokes the lease, which releases the lock. */
  private CompletableFuture<Void> underLock(Request request, long lease) {
    // a lease that was just granted arrives on another thread
    return CompletableFuture.completedFuture(lease)
        .thenComposeAsync(
            granted -> calls.runLocked(request.key(), request.value(), granted), loop());
  }

  @Override
  public void close() {
    (sessions == null ? connection : sessions).close();
  }
}
