package org.etcdbench.core.run.internal.load;

import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.driver.GrpcFailures;
import org.etcdbench.core.driver.StorageClient;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.scenario.PeriodicCompaction;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Compacts the history of all keys during a load, as etcd's {@code benchmark put} does. */
final class Compactor implements AutoCloseable {
  private final StorageClient client;
  private final PeriodicCompaction settings;
  private final byte[] key;
  private final Time time;
  private final Thread thread = new Thread(this::run, "compactor");
  private final Queue<Instant> requested = new ConcurrentLinkedQueue<>();
  private volatile @Nullable String failure;

  /**
   * Takes ownership of the client.
   *
   * @param key a key that the user may read, for the current revision
   */
  Compactor(StorageClient client, PeriodicCompaction settings, String key, Time time) {
    this.client = client;
    this.settings = settings;
    this.key = key.getBytes(StandardCharsets.UTF_8);
    this.time = time;
    thread.setDaemon(true);
  }

  /** Connects, so that the handshake does not disturb the load, and starts the first interval. */
  void start() throws ClusterException, InterruptedException {
    Connections.await(client.get(key), "the connections for compactions");
    thread.start();
  }

  private void run() {
    // an empty store has revision 1, so a compaction up to it removes nothing
    long compacted = 1;
    try {
      while (true) {
        time.sleep(settings.interval());
        long revision = client.get(key).get() - settings.keptRevisions();
        if (revision > compacted) {
          requested.add(time.now());
          client.compact(revision).get();
          compacted = revision;
        }
      }
    } catch (ExecutionException e) {
      failure = GrpcFailures.message(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** When each compaction so far was requested. */
  List<Instant> requested() {
    return List.copyOf(requested);
  }

  /** A failure ends the compactions, so the figures are not those of the test. */
  Optional<Finding> failure() {
    return Optional.ofNullable(failure)
        .map(why -> new Finding(Finding.Code.RUN_FAILED, "a compaction failed: " + why));
  }

  @Override
  public void close() {
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread);
    client.close();
  }
}
