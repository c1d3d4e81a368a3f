package org.etcdbench.core.util;

/** The largest response that the drivers accept. A test that would exceed it is refused. */
public final class ResponseLimit {
  /** Allows for a value of the largest {@code --max-request-bytes} in common use. */
  public static final int BYTES = 128 << 20;

  private ResponseLimit() {}
}
