package org.etcdbench.cluster.operate;

import org.etcdbench.core.result.member.DefragStep;

/** Receives progress events on the defragmenting thread. */
public interface DefragListener {

  /** Called before a member is defragmented, which makes it temporarily unresponsive. */
  void begins(String endpoint, boolean leader, long sizeBytes);

  /** Called after a member's defragmentation succeeds or fails. */
  void ended(DefragStep step);
}
