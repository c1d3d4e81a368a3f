package org.etcdbench.cluster;

/** Thrown if the user lacks permission for a request. */
public final class NotPermittedException extends ClusterException {
  private static final long serialVersionUID = 1L;

  public NotPermittedException(String message) {
    super(message);
  }
}
