package org.etcdbench.cluster;

/**
 * Injects faults into managed members. A name that is not in {@link Cluster#endpoints()} causes an
 * {@link IllegalArgumentException}. Thread-safe.
 */
public interface MemberControl {

  /**
   * Freezes a member like a hung host: connections stay open but get no responses.
   *
   * @throws ClusterException on failure, for example if the member has exited
   */
  void pause(String member) throws ClusterException, InterruptedException;

  /**
   * Resumes a paused member.
   *
   * @throws ClusterException on failure, for example if the member has exited
   */
  void resume(String member) throws ClusterException, InterruptedException;

  /** Kills a member, even a paused one, and waits for it to exit. Does not restart it. */
  void kill(String member) throws ClusterException, InterruptedException;
}
