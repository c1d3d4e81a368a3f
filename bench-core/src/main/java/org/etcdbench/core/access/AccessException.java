package org.etcdbench.core.access;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Thrown if a certificate, key or password file is unusable. The message is for users. */
public final class AccessException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String option;

  /**
   * Creates a message such as {@code cacert /etc/ca.crt: no such file}.
   *
   * @param option the option or profile key that named the file, without dashes
   */
  public AccessException(String option, Path file, String problem, @Nullable Throwable cause) {
    super(option + " " + file + ": " + problem, cause);
    this.option = option;
  }

  /** Omits the file name from the message. */
  AccessException(String option, String problem) {
    super(option + ": " + problem);
    this.option = option;
  }

  /** The option or key that named the file, without dashes. The message begins with it. */
  public String option() {
    return option;
  }
}
