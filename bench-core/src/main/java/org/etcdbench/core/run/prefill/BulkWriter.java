package org.etcdbench.core.run.prefill;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.DoubleConsumer;
import java.util.function.LongUnaryOperator;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ControlPlane;

/** Writes many keys to managed members as fast as they take them, in constant memory. */
final class BulkWriter implements AutoCloseable {
  /** Enough to keep a member's raft loop and its apply loop busy at the same time. */
  private static final int WRITERS = 4;

  /** Single writes need many writers, so that they share their syncs. */
  private static final int BACKLOG_WRITERS = 128;

  /** A member keeps its last 5,000 raft entries in memory, so they must stay small. */
  private static final int BATCH_BYTES = 128 << 10;

  /** Below etcd's default {@code --max-txn-ops}. */
  private static final int BATCH_KEYS = 100;

  /** The number of batches between checks for an interrupt. */
  private static final int BATCHES_PER_SLAB = 128;

  private final ControlPlane control;
  private final DoubleConsumer written;
  private final ExecutorService threads = pool(WRITERS);
  private final ExecutorService backlogThreads = pool(BACKLOG_WRITERS);
  private double writtenBytes;

  /**
   * A writer.
   *
   * @param written receives the bytes of all keys and values so far, on the calling thread
   */
  BulkWriter(ControlPlane control, DoubleConsumer written) {
    this.control = control;
    this.written = written;
  }

  private static ExecutorService pool(int size) {
    return Executors.newFixedThreadPool(
        size, new ThreadFactoryBuilder().setNameFormat("prefill-%d").setDaemon(true).build());
  }

  /** Writes a whole set. */
  void write(KeySet set) throws ClusterException, InterruptedException {
    write(set, 0, set.data().keySpace());
  }

  /** Writes {@code count} keys of a set, starting with the key of this number. */
  void write(KeySet set, long first, long count) throws ClusterException, InterruptedException {
    long batchKeys = Math.max(1, Math.min(BATCH_KEYS, (long) (BATCH_BYTES / set.pairBytes())));
    long end = first + count;
    for (long next = first; next < end; ) {
      List<Callable<Long>> batches = new ArrayList<>();
      for (; next < end && batches.size() < BATCHES_PER_SLAB; next += batchKeys) {
        long from = next;
        long size = Math.min(batchKeys, end - from);
        batches.add(() -> writeBatch(set, from, size));
      }
      writtenBytes += run(batches, set.singly() ? backlogThreads : threads) * set.pairBytes();
      written.accept(writtenBytes);
    }
  }

  private long writeBatch(KeySet set, long first, long count) throws ClusterException {
    long keysPerRevision = set.singly() ? 1 : count;
    LongUnaryOperator order = set.order();
    for (long done = 0; done < count; done += keysPerRevision) {
      long from = first + done;
      control.prefill(
          keysPerRevision,
          i -> set.keys().key(order.applyAsLong(from + i)),
          i -> set.value(order.applyAsLong(from + i)));
    }
    return count;
  }

  /** Runs the batches. The first failure cancels the rest, so they do not wait for deadlines. */
  private static long run(List<Callable<Long>> batches, ExecutorService pool)
      throws ClusterException, InterruptedException {
    List<Future<Long>> futures = batches.stream().map(pool::submit).toList();
    try {
      long keys = 0;
      for (Future<Long> future : futures) {
        keys += future.get();
      }
      return keys;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ClusterException failure) {
        throw failure;
      }
      throw new CompletionException(e.getCause());
    } finally {
      futures.forEach(future -> future.cancel(true));
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    backlogThreads.shutdownNow();
  }
}
