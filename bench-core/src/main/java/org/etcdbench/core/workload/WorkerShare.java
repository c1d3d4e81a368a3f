package org.etcdbench.core.workload;

import java.util.List;
import java.util.Objects;

/**
 * One worker's share of a distributed load.
 *
 * @param index the 0-based worker index
 * @param workers number of workers, at least 1
 */
public record WorkerShare(int index, int workers) {
  /** The share of a single worker that sends the whole load. */
  public static final WorkerShare ALL = new WorkerShare(0, 1);

  public WorkerShare {
    Objects.checkIndex(index, workers);
  }

  /** Returns this worker's part of a count. The parts of all workers add up to the count. */
  public long of(long count) {
    return count / workers + (index < count % workers ? 1 : 0);
  }

  /** Returns this worker's part of a count. */
  public int of(int count) {
    return (int) of((long) count);
  }

  /** Returns this worker's contiguous slice, which preserves round-robin member order. */
  public <T> List<T> of(List<T> all) {
    int from = index * (all.size() / workers) + Math.min(index, all.size() % workers);
    return all.subList(from, from + of(all.size()));
  }

  /** Converts a worker-local index to a global one. Each worker owns every n-th index. */
  public long amongAll(long own) {
    return own * workers + index;
  }
}
