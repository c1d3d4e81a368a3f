package org.etcdbench.core.util;

/** Names by which threads are recognized. */
public final class ThreadNames {
  /** A thread that runs a library user's blocking code. */
  public static final String BLOCKING_CLIENT = "blocking-client";

  private ThreadNames() {}
}
