package org.etcdbench.core.cluster;

import java.nio.file.Path;

/** Database files that new members can start from. Safe for use by several threads. */
public interface DatabaseImages extends AutoCloseable {
  /** Writes the contents of a database to an empty cluster. */
  interface Filler {
    /** Returns when all of it is applied. */
    void fill(ControlPlane empty) throws ClusterException, InterruptedException;
  }

  /**
   * Returns a file for {@link ClusterProvider#restore}, which stays until this is closed.
   *
   * @param contents equal for all fillers that write the same
   * @param expectedBytes roughly how large the database gets
   * @param filler is called only if no such file exists yet
   */
  Path get(String contents, long expectedBytes, Filler filler)
      throws ClusterException, InterruptedException;

  @Override
  void close();
}
