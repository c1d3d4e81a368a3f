package org.etcdbench.core.driver;

import java.util.Optional;
import org.etcdbench.cluster.grpc.Endpoint;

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
   * Opens a watch connection asynchronously; see {@link WatchConnection#ready}.
   *
   * @param watchers the number of watchers, all on the same keys
   * @param listener receives events, possibly before the connection is ready
   * @throws UnsupportedOperationException if the driver does not support watches
   */
  default WatchConnection watch(
      Endpoint endpoint, WatchedKeys keys, int watchers, WatchListener listener) {
    throw new UnsupportedOperationException("this driver does not support watchers");
  }

  /**
   * Opens a client for Kubernetes API server requests. The caller must close it.
   *
   * @throws UnsupportedOperationException if the driver does not support these requests
   */
  default StorageClient storage(Endpoint endpoint) {
    throw new UnsupportedOperationException("this driver does not support API servers");
  }

  /** Describes any observed violations of etcd's lock and lease guarantees. */
  default Optional<String> brokenPromises() {
    return Optional.empty();
  }

  /** Releases shared resources. All connections must be closed first. */
  @Override
  void close();
}
