package org.etcdbench.core.run.load;

import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.GrpcFailures;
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
  private final Queue<Instant> accepted = new ConcurrentLinkedQueue<>();

  /** Held until etcd has answered a compaction. */
  private final Lock asking = new ReentrantLock();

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
          compact(revision);
          compacted = revision;
        }
      }
    } catch (ExecutionException e) {
      failure = GrpcFailures.message(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void compact(long revision) throws ExecutionException, InterruptedException {
    asking.lock();
    try {
      Instant requestedAt = time.now();
      if (client.tryCompact(revision).get()) {
        accepted.add(requestedAt);
      }
    } finally {
      asking.unlock();
    }
  }

  /**
   * When each compaction that etcd accepted was requested. Waits for a pending answer unless
   * interrupted, because that compaction may have started just before the end of a window.
   */
  List<Instant> accepted() {
    try {
      asking.lockInterruptibly();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.copyOf(accepted);
    }
    try {
      return List.copyOf(accepted);
    } finally {
      asking.unlock();
    }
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
