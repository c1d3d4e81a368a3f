package org.etcdbench.cluster;

import java.nio.file.Path;

/** Database files that new members can start from. Safe for use by several threads. */
public interface DatabaseImages extends AutoCloseable {
  /** Writes the contents of a database to an empty cluster. */
  interface Filler {
    /** Returns once all writes are applied. */
    void fill(ControlPlane empty) throws ClusterException, InterruptedException;
  }

  /**
   * Returns a file for {@link ClusterProvider#restore}, valid until this object is closed.
   *
   * @param contents a cache key that identifies the filler's data
   * @param expectedBytes the approximate database size
   * @param filler called only on a cache miss
   */
  Path get(String contents, long expectedBytes, Filler filler)
      throws ClusterException, InterruptedException;

  @Override
  void close();
}
