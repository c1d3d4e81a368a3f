package org.etcdbench.cluster.local;

import org.etcdbench.cluster.ClusterException;

/** A port that was free was taken before a member could listen on it. */
public final class PortTakenException extends ClusterException {
  private static final long serialVersionUID = 1L;

  public PortTakenException(String message) {
    super(message);
  }
}
