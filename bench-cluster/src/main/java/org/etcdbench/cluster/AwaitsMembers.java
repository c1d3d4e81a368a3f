package org.etcdbench.cluster;

import java.util.List;

/** A cluster whose cleanup waits for unresponsive members, because they may still apply writes. */
public interface AwaitsMembers {
  /**
   * Makes the cleanup report these members instead of waiting for them. Deletions are still paced.
   */
  void skipWaitFor(List<String> members);
}
