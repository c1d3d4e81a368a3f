package org.etcdbench.core.driver;

import java.util.Optional;

/**
 * A client library, or a stand-in for one. Implementations are safe for use by several threads.
 *
 * <p>A driver never reads a clock: its caller stamps a request before {@link Connection#submit} and
 * again when the {@link Completion} is called, so no driver can measure wrongly.
 *
 * @implSpec Threads must not grow with the number of connections.
 */
public interface Driver extends AutoCloseable {

  /** Opens a connection; returns at once, see {@link Connection#ready}. */
  Connection connect(Endpoint endpoint);

  /**
   * Opens a connection with watchers; returns at once, see {@link WatchConnection#ready}.
   *
   * @param watchers how many, all of the same keys
   * @param listener told what they receive, from before it is ready
   * @throws UnsupportedOperationException if the driver has none
   */
  default WatchConnection watch(
      Endpoint endpoint, WatchedKeys keys, int watchers, WatchListener listener) {
    throw new UnsupportedOperationException("this driver does not support watchers");
  }

  /**
   * Opens a connection for the requests of a Kubernetes API server; closed by the caller.
   *
   * @throws UnsupportedOperationException if the driver has none
   */
  default StorageClient storage(Endpoint endpoint) {
    throw new UnsupportedOperationException("this driver does not support API servers");
  }

  /**
   * What members promise of locks and leases, and were seen not to keep, as a sentence; empty if
   * they kept all.
   */
  default Optional<String> brokenPromises() {
    return Optional.empty();
  }

  /** Ends what the connections share; connections must have been closed before. */
  @Override
  void close();
}
