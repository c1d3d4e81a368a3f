package org.etcdbench.core.load.kubernetes;

import com.google.common.primitives.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.etcdbench.cluster.grpc.GrpcFailures;
import org.etcdbench.core.driver.Completion;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.ForwardingConnection;
import org.etcdbench.core.driver.StorageClient;
import org.etcdbench.core.workload.Request;

/**
 * Sends a load's transactions as an API server does, and leaves its reads to another connection.
 */
final class StorageConnection extends ForwardingConnection {
  private final StorageClient client;
  private final Revisions revisions;
  private final EventLeases leases;
  private final CompletionStage<Void> ready;

  /** Becomes ready once {@code reads} is connected and {@code loaded} has fetched the revisions. */
  StorageConnection(
      Connection reads,
      StorageClient client,
      Revisions revisions,
      EventLeases leases,
      CompletionStage<?> loaded) {
    super(reads);
    this.client = client;
    this.revisions = revisions;
    this.leases = leases;
    // Check the read connection first, because its error messages are clearer.
    this.ready = reads.ready().thenCompose(connected -> loaded).thenRun(() -> {});
  }

  @Override
  public CompletionStage<Void> ready() {
    return ready;
  }

  @Override
  public void submit(Request request, Completion completion) {
    byte[] key = request.key();
    switch (request.operation()) {
      case TXN ->
          finish(
              recordRevision(key, client.update(key, request.value(), revisions.of(key), 0)),
              completion);
      case CREATE ->
          finish(recordRevision(key, client.create(key, request.value(), 0)), completion);
      case REMOVE -> finish(recordRevision(key, client.delete(key, revisions.of(key))), completion);
      case CREATE_LEASED ->
          finish(
              leases
                  .take(client)
                  .thenCompose(
                      assignment ->
                          client.create(
                              unique(key, assignment), request.value(), assignment.lease())),
              completion);
      default -> super.submit(request, completion);
    }
  }

  /** Records the written revision. The key array stays valid until the request completes. */
  private CompletableFuture<?> recordRevision(
      byte[] key, CompletableFuture<StorageClient.Written> write) {
    return write.thenAccept(written -> revisions.written(key, written));
  }

  /** Appends a unique suffix, as Kubernetes does to an object's name to name an event. */
  private static byte[] unique(byte[] key, EventLeases.Assignment assignment) {
    return Bytes.concat(
        key,
        ("." + Long.toHexString(assignment.lease()) + "." + assignment.number())
            .getBytes(StandardCharsets.UTF_8));
  }

  // the outcome goes to the completion
  @SuppressWarnings("FutureReturnValueIgnored")
  private void finish(CompletableFuture<?> write, Completion completion) {
    // a success must not be reported from within submit, and a driver's loop may run tasks directly
    Executor where =
        write.isDone() ? task -> CompletableFuture.runAsync(() -> loop().execute(task)) : loop();
    write.whenCompleteAsync(
        (done, failure) -> {
          if (failure == null) {
            completion.succeeded();
          } else {
            completion.failed(GrpcFailures.outcome(failure), GrpcFailures.message(failure));
          }
        },
        where);
  }
}
