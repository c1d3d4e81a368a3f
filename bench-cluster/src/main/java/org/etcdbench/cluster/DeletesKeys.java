package org.etcdbench.cluster;

/** A cluster that outlives the benchmark, so that a forced exit could leave keys in it. */
public interface DeletesKeys {
  /**
   * Deletes the run's keys and its lease as fast as possible, and leaves the cluster open. No load
   * may follow. The usual cleanup does the rest, and reports a failure of this deletion.
   */
  void deleteKeysNow() throws InterruptedException;
}
