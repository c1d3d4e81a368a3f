package org.etcdbench.core.cluster.internal;

/** A cluster whose cleanup waits for unresponsive members, because they may still apply writes. */
public interface AwaitsMembers {
  /** Makes the cleanup report such members without waiting. Deletions are still paced. */
  void skipWaitForMembers();
}
