package org.etcdbench.cluster.metrics;

import org.etcdbench.cluster.ClusterException;

/** A configured metrics URL does not describe the member that it was given for. */
public final class ForeignPageException extends ClusterException {
  private static final long serialVersionUID = 1L;

  ForeignPageException(String message) {
    super(message);
  }
}
