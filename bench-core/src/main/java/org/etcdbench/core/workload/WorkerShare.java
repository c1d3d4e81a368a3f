package org.etcdbench.core.workload;

import java.util.List;
import java.util.Objects;

/**
 * What falls to one of several workers that send one load.
 *
 * @param index which of them, from 0
 * @param workers how many, at least 1
 */
public record WorkerShare(int index, int workers) {
  /** Of one that sends alone. */
  public static final WorkerShare ALL = new WorkerShare(0, 1);

  public WorkerShare {
    Objects.checkIndex(index, workers);
  }

  /** Its part of so many; the parts of all add up. */
  public long of(long count) {
    return count / workers + (index < count % workers ? 1 : 0);
  }

  /** The same. */
  public int of(int count) {
    return (int) of((long) count);
  }

  /** Its part of a list, in one piece: connections that go round the members still do. */
  public <T> List<T> of(List<T> all) {
    int from = index * (all.size() / workers) + Math.min(index, all.size() % workers);
    return all.subList(from, from + of(all.size()));
  }

  /** Which of all is its own one of this number: it has every n-th. */
  public long amongAll(long own) {
    return own * workers + index;
  }
}
