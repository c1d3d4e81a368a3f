package org.etcdbench.cluster;

/** Thrown if a cluster cannot be started or reached. The message is for users. */
public class ClusterException extends Exception {
  private static final long serialVersionUID = 1L;

  public ClusterException(String message) {
    super(message);
  }

  public ClusterException(String message, Throwable cause) {
    super(message, cause);
  }
}
