package org.etcdbench.core.access;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Thrown if a certificate, key or password file is unusable. The message is for users. */
public final class AccessException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String option;
  private final String afterOption;

  /**
   * Creates a message such as {@code cacert /etc/ca.crt: no such file}.
   *
   * @param option the option or profile key that named the file, without dashes
   */
  public AccessException(String option, Path file, String problem, @Nullable Throwable cause) {
    this(option, " " + file + ": " + problem, cause);
  }

  /** Omits the file name from the message. */
  AccessException(String option, String problem) {
    this(option, ": " + problem, null);
  }

  private AccessException(String option, String afterOption, @Nullable Throwable cause) {
    super(option + afterOption, cause);
    this.option = option;
    this.afterOption = afterOption;
  }

  /** The message with another name for the option, such as an environment variable. */
  public String messageFor(String source) {
    return source + afterOption;
  }

  /** The option or key that named the file, without dashes. The message begins with it. */
  public String option() {
    return option;
  }
}
