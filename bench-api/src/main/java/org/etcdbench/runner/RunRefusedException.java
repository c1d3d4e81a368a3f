package org.etcdbench.runner;

import java.util.function.Function;
import java.util.function.Supplier;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.profile.Problem;
import org.etcdbench.core.profile.ProfileException;

/** The request is invalid, and nothing was started. The message says how to correct it. */
public final class RunRefusedException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  RunRefusedException(String message) {
    super(message);
  }

  /** The message, with each problem of an invalid profile in the caller's words. */
  public String message(Function<Problem, String> wording) {
    if (getCause() instanceof RunRefusedException earlier) {
      return earlier.message(wording);
    }
    return getCause() instanceof ProfileException invalid
        ? invalid.message(wording)
        : String.valueOf(getMessage());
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
