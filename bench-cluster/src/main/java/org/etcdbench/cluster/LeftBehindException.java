package org.etcdbench.cluster;

import java.util.List;

/** Thrown if benchmark keys remain in an existing cluster or may reappear. */
public final class LeftBehindException extends ClusterException {
  private static final long serialVersionUID = 1L;

  @SuppressWarnings("serial") // an immutable list, which can be serialized
  private final List<String> aftermath;

  /** Creates an exception whose message explains how to remove the keys. */
  public LeftBehindException(String message, Throwable cause, List<String> aftermath) {
    super(message, cause);
    this.aftermath = List.copyOf(aftermath);
  }

  /** Returns messages about maintenance performed or left to the operator. */
  public List<String> aftermath() {
    return aftermath;
  }
}
