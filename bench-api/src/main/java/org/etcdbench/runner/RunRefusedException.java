package org.etcdbench.runner;

import java.util.function.Supplier;
import org.etcdbench.cluster.ClusterException;

/** The request is invalid, and nothing was started. The message says how to correct it. */
public final class RunRefusedException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  RunRefusedException(String message) {
    super(message);
  }

  /** Returns a copy with another message, for a caller whose users have other means. */
  public RunRefusedException withMessage(String message) {
    RunRefusedException refused = new RunRefusedException(message);
    refused.initCause(getCause());
    refused.setStackTrace(getStackTrace());
    return refused;
  }

  /** Returns a value whose computation validates user input. */
  static <T> T checked(Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw because(e);
    }
  }

  /** A check of this machine. */
  interface Requirement {
    void check() throws ClusterException, InterruptedException;
  }

  /** Refuses the request with the message of a requirement that is not met. */
  static void unless(Requirement requirement) throws InterruptedException {
    try {
      requirement.check();
    } catch (ClusterException e) {
      throw because(e);
    }
  }

  static RunRefusedException because(Exception cause) {
    RunRefusedException refused = new RunRefusedException(String.valueOf(cause.getMessage()));
    refused.initCause(cause);
    return refused;
  }
}
