package org.etcdbench.core.driver;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.coordination.Coordinator;
import org.etcdbench.core.workload.Request;

/**
 * One gRPC connection, pinned to exactly one member. @implSpec Every request must complete within
 * the driver's timeout. {@link #submit} may report a failure synchronously, but never a success. A
 * call may be resent only if the server declared it unprocessed, once, and within its original
 * deadline. Implementations must not read a clock.
 */
public interface Connection extends AutoCloseable {

  /** The member that this connection is pinned to. */
  Endpoint endpoint();

  /** Completes when the first request has succeeded, or fails with a user-facing message. */
  CompletionStage<Void> ready();

  /** The executor on which to call {@link #submit}. Completion callbacks may submit directly. */
  Executor loop();

  /**
   * The thread that encrypts this connection's requests and reads its responses. Empty before the
   * connection is ready, and if it does not know the thread.
   */
  default Optional<Thread> ioThread() {
    return Optional.empty();
  }

  /**
   * Every {@link #ioThread} so far. There are several if the library moves to another thread when
   * it reconnects. Thread-safe.
   */
  default Set<Thread> ioThreads() {
    return ioThread().map(Set::of).orElse(Set.of());
  }

  /** Sends a request; never blocks, never throws. */
  void submit(Request request, Completion completion);

  /**
   * The member's limit on concurrent streams, if it ever delayed a request. Empty otherwise, or if
   * the library does not expose it. Thread-safe.
   */
  default OptionalInt reachedStreamLimit() {
    return OptionalInt.empty();
  }

  /**
   * Opens a lease, lock and election client for the same member. The caller must close it.
   *
   * @throws UnsupportedOperationException if the connection is not to an etcd cluster
   */
  default Coordinator coordinator() {
    throw new UnsupportedOperationException("leases require an etcd cluster");
  }

  /** Closes the connection; requests in flight are completed as failed. */
  @Override
  void close();
}
